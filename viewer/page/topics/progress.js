// Helps a topic to tell how far the player has come with a sandbox's task.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Progress} from './topic.js' */

/**
 * Keeps the events that have happened after `begin` and, if there is an `end`, before that.
 * @param {RunEvent[]} events
 * @param {RunEvent} begin
 * @param {RunEvent} [end]
 */
export function between(events, begin, end) {
  return events.filter(({ index }) => index > begin.index && index < (end?.index ?? Infinity));
}

/**
 * Returns the progress of the attempt that has come furthest, preferring earlier ones.
 * @param {Progress[]} attempts
 */
export function bestOf(attempts) {
  /** @type {Progress} */
  let best = { doneCount: 0 };
  for (const attempt of attempts) {
    if (attempt.doneCount > best.doneCount) best = attempt;
  }
  return best;
}
