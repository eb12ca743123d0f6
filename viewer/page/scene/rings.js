// Shows timers as rings that run down around the nodes.

/** @import {Topic} from '../topics/topic.js' */
import { clamp } from '../util/geometry.js';
import { unique } from '../util/lists.js';

/**
 * One run of a timer, as in viewer/timers.h.
 * @typedef {object} TimerSpan
 * @property {number} node
 * @property {string} name
 * @property {number} set
 * @property {number} due
 * @property {number} end when it fires, is canceled or is set again
 */

export class Rings {
  #spans;

  /**
   * Keeps the timer that the topic is about, or all timers if the solution has none of that name.
   * @param {TimerSpan[]} spans
   * @param {Topic} topic
   */
  constructor(spans, { timer }) {
    const topical = spans.filter(({ name }) => name === timer?.name);
    this.#spans = topical.length > 0 ? topical : spans;

    const meaning = timer && topical.length > 0 ? timer.legend : genericMeaning(spans);
    this.legend = spans.length > 0 ? `ring: ${meaning}` : '';
  }

  /**
   * Returns the share that is left of the node's earliest timer, or undefined if none is running.
   * @param {number} node
   * @param {number} now
   */
  leftAt(node, now) {
    const running = this.#spans.filter(
      (span) => span.node === node && span.set <= now && now < span.end,
    );
    const next = running.sort((one, other) => one.due - other.due).at(0);
    if (!next) return undefined;

    const delay = next.due - next.set;
    return delay === 0 ? 0 : clamp((next.due - now) / delay, 0, 1);
  }
}

/** @param {TimerSpan[]} spans */
function genericMeaning(spans) {
  const names = unique(spans.map(({ name }) => name));
  return `time until ${names.length === 1 ? names[0] : 'the next timeout'}`;
}
