// Draws the labels of messages and the notes beside nodes, each with a line to its subject.

/** @import {Point} from '../util/geometry.js' */
/** @import {LabelLayout, Spot} from './label_layout.js' */
/** @import {Sprites} from './sprites.js' */
import { classNames } from '../util/dom.js';
import { clamp } from '../util/geometry.js';
import { acceptableCost } from './label_layout.js';

/**
 * @typedef {object} Label
 * @property {string} key identifies it from one frame to the next
 * @property {string} speaker of several labels with equal speakers and texts, we draw only one
 * @property {Point} subject
 * @property {string} text
 * @property {string} look "note", or the look of a packet
 * @property {boolean} isFocus
 * @property {(() => unknown) | null} onclick
 */

/** More labels than one for each this many pixels of width would be unreadable. */
const widthPerLabel = 100;

/** If the focused label would hide something at its natural width (''), we try these in turn. */
const focusWidths = ['', '98%', '38%', '26%'];

/** The line from a subject ends at least this far inside its label. */
const pointerInset = 8;

export class NetworkLabels {
  /** @type {WeakMap<HTMLElement, Point>} where each label was last, relative to its subject */
  #offsets = new WeakMap();
  #sprites;

  /** @param {Sprites} sprites */
  constructor(sprites) {
    this.#sprites = sprites;
  }

  /**
   * Draws as many labels as there is room for, starting with the focused ones.
   * @param {Label[]} labels
   * @param {LabelLayout} layout
   * @param {{width: number, isMoving: boolean}} frame
   */
  draw(labels, layout, { width, isMoving }) {
    const byPriority = labels.toSorted((one, other) => priorityOf(other) - priorityOf(one));
    const maxCount = width / widthPerLabel;

    const said = new Set();
    for (const label of byPriority) {
      const statement = `${label.speaker}: ${label.text}`;
      if (label.text === '' || said.has(statement) || said.size >= maxCount) continue;

      said.add(statement);
      this.#drawLabel(label, layout, { isMoving });
    }
  }

  /**
   * @param {Label} label
   * @param {LabelLayout} layout
   * @param {{isMoving: boolean}} frame
   */
  #drawLabel(label, layout, { isMoving }) {
    const { key, subject, text, look, isFocus, onclick } = label;
    const className = classNames('label', look, isFocus && 'focus', onclick && 'clickable');
    const sprite = this.#sprites.use(`label ${key}`, className);
    sprite.textContent = text;
    sprite.onclick = onclick;

    const spot = this.#findSpot(label, sprite, layout, { isMoving });
    if (!spot) {
      this.#sprites.remove(`label ${key}`);
      return;
    }

    layout.occupy(spot);
    this.#offsets.set(sprite, { x: spot.x - subject.x, y: spot.y - subject.y });

    const left = spot.x - spot.width / 2;
    const top = spot.y - spot.height / 2;
    sprite.style.maxWidth = spot.maxWidth;
    sprite.style.translate = `${Math.round(left)}px ${Math.round(top)}px`;

    const pointerX = clamp(subject.x, left + pointerInset, left + spot.width - pointerInset);
    this.#sprites.line(`pointer ${key}`, `pointer ${look}`, subject, { x: pointerX, y: spot.y });
  }

  /**
   * A moving label keeps its offset for as long as that spot is free, since it would jitter
   * otherwise.
   * @param {Label} label
   * @param {HTMLElement} sprite
   * @param {LabelLayout} layout
   * @param {{isMoving: boolean}} frame
   */
  #findSpot({ subject, look, isFocus }, sprite, layout, { isMoving }) {
    const wish = { subject, isFocus, prefersSide: look === 'note' };
    const offset = isMoving ? this.#offsets.get(sprite) : undefined;

    /** @type {(Spot & {maxWidth: string}) | null} */
    let best = null;
    for (const maxWidth of isFocus ? focusWidths : ['']) {
      sprite.style.maxWidth = maxWidth;
      const size = { width: sprite.offsetWidth, height: sprite.offsetHeight };
      const spot = (offset && layout.spotAt(subject, offset, size)) ?? layout.bestSpot(wish, size);

      if (spot && (!best || spot.cost < best.cost)) best = { ...spot, maxWidth };
      if (best && (isMoving || best.cost < acceptableCost)) break;
    }
    return best;
  }
}

/**
 * The focused message comes first, followed by the focused note.
 * @param {Label} label
 */
function priorityOf({ isFocus, look }) {
  if (!isFocus) return 0;
  return look === 'note' ? 1 : 2;
}
