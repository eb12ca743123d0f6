// Decides whether an order of a purchase's records puts effects before their causes.
//
// A record doesn't name its cause, and a customer may have tried several times. We therefore call a
// record premature only if it precedes everything that could have caused it.

import { countOf } from './format.js';

/** @import {LogRecord} from './state.js' */

/**
 * The events that can cause each of the others.
 * @type {Record<string, string[]>}
 */
const causes = {
  forwarded: ['received'],
  charging: ['forwarded'],
  charged: ['charging'],
  confirmed: ['charged'],
  'sold-out': ['forwarded'],
  rejected: ['forwarded'],
  answered: ['confirmed', 'sold-out', 'rejected'],
};

/** The events that occur at most once in an attempt. */
const singleEvents = ['received', 'forwarded', 'confirmed', 'answered'];

/**
 * @param {LogRecord} a
 * @param {LogRecord} b
 */
export function compareTimestamps(a, b) {
  return a.timeUs - b.timeUs || a.counter - b.counter;
}

/**
 * Whether the record's server has checked that its timestamp exceeds those of all of its causes.
 * @param {LogRecord} record
 */
function isReliable({ timeUs, mightBeMisordered }) {
  return timeUs !== 0 && !mightBeMisordered;
}

/** @param {LogRecord[]} records */
function isOneAttempt(records) {
  const events = records.map(({ event }) => event);
  const isRepeated = singleEvents.some((each) => events.indexOf(each) !== events.lastIndexOf(each));
  return !isRepeated && !events.includes('rejected');
}

/**
 * Returns the records that might have caused `effect`, or none if we can't tell.
 * @param {LogRecord} effect
 * @param {LogRecord[]} records
 */
function possibleCauses(effect, records) {
  const candidates = records.filter(({ event }) => causes[effect.event]?.includes(event));
  if (isReliable(effect)) return candidates.filter((each) => compareTimestamps(each, effect) < 0);

  // The real cause might be lost, and these might belong to another attempt.
  return isOneAttempt(records) ? candidates : [];
}

/**
 * Returns the records that come before all of their possible causes.
 * @param {LogRecord[]} records
 */
export function prematureIn(records) {
  return records.filter((effect, index) => {
    const [firstCause] = possibleCauses(effect, records);
    return records.indexOf(firstCause) > index;
  });
}

/**
 * @param {'wall' | 'hybrid'} clock
 * @param {LogRecord[]} records in the order of that clock
 */
export function describeCausality(clock, records) {
  if (records.length === 0) return '';

  const { length } = prematureIn(records);
  const seesAllCauses = isOneAttempt(records) || (clock === 'hybrid' && records.every(isReliable));
  if (length > 0) {
    const count = (seesAllCauses ? '' : 'at least ') + countOf(length, 'effect');
    const noun = length === 1 ? 'its cause' : 'their causes';
    return `The ${clock} clocks put ${count} before ${noun} (✗).`;
  }

  if (seesAllCauses) return `The ${clock} clocks put every effect after its cause.`;
  return `Since the order was repeated, we can’t judge the ${clock} clocks.`;
}
