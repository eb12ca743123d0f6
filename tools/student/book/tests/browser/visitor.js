// Plays a sandbox with the page's own controls. We advance the game's clock ourselves, so nothing
// depends on the speed of the machine.

/** @import {LivePage} from '../../../../../viewer/page/game/live/live_page.js' */
/** @import {PageWindow} from './frame.js' */
import { find, findAll } from '../../../../../viewer/experiment/dom.js';

const stepMs = 50;
const timeoutMs = 5000;

export class Visitor {
  /**
   * @param {PageWindow} window
   * @param {LivePage} page
   */
  constructor(window, page) {
    this.window = window;
    this.page = page;
  }

  /** @param {PageWindow} window a sandbox's */
  static async of(window) {
    return new Visitor(window, await window.eval('ready'));
  }

  get cards() {
    return this.page.view.stage.scene.cards.map(({ box }) => box);
  }

  /** The positions of the Raft servers that consider themselves leader. */
  get leaders() {
    return [...this.cards.keys()].filter((node) => this.viewOf(node).role === 'leader');
  }

  /**
   * @param {number} node
   * @returns {{role: string, commit_index: number, log: {command: string}[]}}
   */
  viewOf(node) {
    return JSON.parse(this.page.match.hostOf(node).view);
  }

  /** @param {string} selector */
  textOf(selector) {
    return this.window.document.querySelector(selector)?.textContent ?? '';
  }

  /**
   * Whether the reader of the lesson around the sandbox can see the middle of an element.
   * @param {string} selector
   */
  isOnScreen(selector) {
    const { document, frameElement, parent } = this.window;
    const { top, height } = find(selector, document).getBoundingClientRect();
    const middle = (frameElement?.getBoundingClientRect().top ?? 0) + top + height / 2;
    return middle > 0 && middle < parent.innerHeight;
  }

  /** Starts a new game, which from now on advances only in runUntil(). */
  async takeOverClock() {
    this.window.requestAnimationFrame = () => 0;
    await this.page.go([]);
    await this.click('Run');
  }

  /**
   * Clicks the control whose text begins like this, and waits until the page has reacted.
   * @param {string} text
   * @param {ParentNode} parent
   */
  async click(text, parent = this.window.document) {
    const controls = findAll('button:enabled, label, a', parent);
    const control = controls.find(({ textContent }) => textContent.trim().startsWith(text));
    if (!control?.checkVisibility()) throw new Error(`there is no control "${text}"`);

    control.click();
    await this.settle();
  }

  /** Waits until the page has stopped making requests. */
  async settle() {
    let request;
    while (request !== this.page.session.idle) {
      request = this.page.session.idle;
      await request;
      await new Promise((resolve) => setTimeout(resolve));
    }
  }

  /**
   * @param {string} goal
   * @param {() => boolean} isMet
   */
  async runUntil(goal, isMet) {
    const deadline = this.page.now + timeoutMs;
    while (!isMet()) {
      if (!this.page.isRunning || this.page.now > deadline) throw new Error(`never: ${goal}`);
      await this.page.advance(stepMs);
    }
  }
}
