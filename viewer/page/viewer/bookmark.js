// Keeps the reader's place in the address, as in "#event/12", so that Reload and Back return to it.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
import { isShowingScene } from './mode.js';

/** Browsers limit how often a page may change its address, and a slider would exceed that. */
const writeDelayMs = 250;

export class Bookmark {
  /** @type {RunEvent | null} */
  #event = null;
  #timer = 0;
  #run;

  /** @param {Run} run */
  constructor(run) {
    this.#run = run;
  }

  /** Returns the event that the address names, or the last one of a shorter run. */
  get eventInAddress() {
    const match = location.hash.match(/^#event\/(\d+)$/);
    if (!match) return undefined;

    const { events } = this.#run;
    return events[Math.min(Number(match[1]), events.length) - 1];
  }

  /** Whether the reader has left this address in the scene. A link opens the diagram instead. */
  get wasInScene() {
    return history.state?.isShowingScene === true;
  }

  /**
   * Makes this the current place, without a new entry in the browser's history.
   * @param {RunEvent} event
   */
  moveTo(event) {
    this.#event = event;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.save(), writeDelayMs);
  }

  /**
   * Like moveTo(), but the browser's Back button returns to the previous place.
   * @param {RunEvent} event
   */
  jumpTo(event) {
    if (event === this.#event) return;

    this.save();
    this.#event = event;
    history.pushState(...this.#entryFor(event));
  }

  /** Writes the current place into the address at once. */
  save() {
    clearTimeout(this.#timer);
    if (this.#event) history.replaceState(...this.#entryFor(this.#event));
  }

  /**
   * @param {RunEvent} event
   * @returns {[state: object, title: string, address: string]}
   */
  #entryFor({ index }) {
    return [{ isShowingScene: isShowingScene() }, '', `#event/${index + 1}`];
  }
}
