// The elements that move through the network. We reuse them from frame to frame, because replacing
// an element under the pointer would swallow a click on it.

/** @import {Point} from '../util/geometry.js' */
import { classNames, element } from '../util/dom.js';
import { direction, distance } from '../util/geometry.js';

export class Sprites {
  /** @type {Map<string, HTMLElement>} */
  #byKey = new Map();
  /** @type {Set<string>} */
  #unused = new Set();
  #parent;

  /** @param {HTMLElement} parent */
  constructor(parent) {
    this.#parent = parent;
  }

  /** Starts to track which elements are used. */
  beginFrame() {
    this.#unused = new Set(this.#byKey.keys());
  }

  /** Removes the elements that this frame hasn't used. */
  endFrame() {
    for (const key of this.#unused) this.remove(key);
  }

  /**
   * Returns the element for this key, creating it if the previous frame had none.
   * @param {string} key
   * @param {string} className
   */
  use(key, className) {
    const sprite = this.#byKey.get(key) ?? this.#parent.appendChild(element('span'));
    this.#byKey.set(key, sprite);
    this.#unused.delete(key);

    sprite.className = className;
    return sprite;
  }

  /** @param {string} key */
  remove(key) {
    this.#byKey.get(key)?.remove();
    this.#byKey.delete(key);
  }

  /**
   * Draws a straight line.
   * @param {string} key
   * @param {string} look more classes from styles/network.css
   * @param {Point} from
   * @param {Point} to
   */
  line(key, look, from, to) {
    const { style } = this.use(key, classNames('wire', look));
    style.translate = `${from.x}px ${from.y}px`;
    style.width = `${distance(from, to)}px`;
    style.rotate = `${direction(from, to)}rad`;
  }
}
