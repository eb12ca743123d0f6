// The operations of clients, each of which lasts from a call to its result.

/** @import {RunEvent} from './events.js' */
/** @import {Marks} from './recording.js' */
import { addToList } from '../util/lists.js';
import { splitJsonLines } from './trace.js';

/**
 * @typedef {object} Operation
 * @property {RunEvent} call
 * @property {RunEvent | null} result null if the run ended first
 * @property {'ok' | 'failed' | 'unknown' | 'open'} outcome "open" if there is no result
 * @property {LinearizationPoint} [effect] where the linearizability checker has placed it
 * @property {string} [whyUnexplained] why the checker could place it nowhere
 */

/**
 * @typedef {object} LinearizationPoint
 * @property {number} number the operation's position in the linearization, from 1
 * @property {number} after the index of the last event before the point
 * @property {number} share where the point lies between that event and the next, from 0 to 1
 * @property {string} stateAfter describes the object's resulting state
 */

/**
 * Returns the operations in the order of their calls, with the checker's marks on them.
 * @param {string} history the run in the format of runtime/trace/history.h, or '' if it has none
 * @param {RunEvent[]} events
 * @param {Marks} marks
 */
export function readOperations(history, events, marks) {
  const records = history === '' ? [] : splitJsonLines(history, 'operations').records;

  /** @type {Map<number, Operation>} by the number of the call's event */
  const byCall = new Map();
  for (const line of records) {
    const record = JSON.parse(line);
    const [callNumber, resultNumber] = record.events;
    const result = events[resultNumber - 1] ?? null;
    const outcome = result ? record.outcome : 'open';
    byCall.set(callNumber, { call: events[callNumber - 1], result, outcome });
  }

  addLinearizationPoints(byCall, marks.effects);
  const unexplained = byCall.get(marks.unexplained);
  if (unexplained) unexplained.whyUnexplained = marks.why;

  return [...byCall.values()];
}

/**
 * Spreads out the points that fall between the same two events.
 * @param {Map<number, Operation>} byCall
 * @param {Marks['effects']} effects
 */
function addLinearizationPoints(byCall, effects) {
  /** @type {Map<number, Marks['effects']>} */
  const byPrecedingEvent = new Map();
  for (const effect of effects) addToList(byPrecedingEvent, effect.after, effect);

  for (const [position, effect] of effects.entries()) {
    const operation = byCall.get(effect.call);
    if (!operation) continue;

    const neighbors = byPrecedingEvent.get(effect.after) ?? [];
    operation.effect = {
      number: position + 1,
      after: effect.after - 1,
      share: (neighbors.indexOf(effect) + 1) / (neighbors.length + 1),
      stateAfter: effect.state_after,
    };
  }
}
