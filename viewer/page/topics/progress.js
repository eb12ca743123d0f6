// Helps cards and tasks to tell what has happened during some stretch of a run.

/** @import {RunEvent} from '../run/events.js' */

/**
 * Keeps the events that have happened after `begin` and, if there is an `end`, before that.
 * @param {RunEvent[]} events
 * @param {RunEvent} begin
 * @param {RunEvent} [end]
 */
export function between(events, begin, end) {
  return events.filter(({ index }) => index > begin.index && index < (end?.index ?? Infinity));
}
