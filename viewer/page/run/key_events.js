// Picks the few events that tell the story of a failure.

/** @import {Citations} from './citations.js' */
/** @import {RunEvent} from './events.js' */
/** @import {Run} from './run.js' */
import { present, unique } from '../util/lists.js';
import { handlerOf, isFault, isLinkChange } from './events.js';
import { isLeading } from './roles.js';

const maxKeyEvents = 10;
const maxFaults = 4;

/**
 * Returns the most telling events up to the failure, in order.
 * @param {Run} run
 * @param {Citations} cited
 * @param {RunEvent[]} topical the events that the part's topic considers relevant
 */
export function keyEvents(run, cited, topical) {
  const { failure, witnesses } = run;
  if (!failure) return [];

  const last = Math.max(...[failure, ...witnesses].map(({ index }) => index));

  // If the topic has nothing to offer, we follow the values that the verdict quotes.
  const appearances = cited.values.flatMap((value) => firstAppearances(run, value, last));
  const background = topical.length > 0 ? topical.toReversed() : appearances;

  const byImportance = present([
    failure,
    handlerOf(failure),
    ...witnesses.toReversed(),
    ...background,
    ...latestFaults(run, last),
    ...elections(run, last),
  ]);

  const chosen = unique(byImportance).slice(0, maxKeyEvents);
  return chosen.sort((one, other) => one.index - other.index);
}

/**
 * Returns the input with which a value has entered the system, and the first output that has it.
 * @param {Run} run
 * @param {string} value
 * @param {number} last
 */
function firstAppearances({ log }, value, last) {
  const literal = JSON.stringify(value);
  /** @param {RunEvent} event */
  const hasValue = ({ content }) => JSON.stringify(content ?? null).includes(literal);

  return ['input', 'emit'].map((kind) => log.find([kind], last).find(hasValue));
}

/**
 * Returns the latest faults first. Of the many cuts that make up a partition, it keeps the last.
 * @param {Run} run
 * @param {number} last
 */
function latestFaults({ events }, last) {
  const faults = events.slice(0, last + 1).filter(isFault);
  const batches = faults.filter((fault, position) => {
    const next = faults.at(position + 1);
    const continuesInNext = isLinkChange(fault) && next?.at === fault.at && isLinkChange(next);
    return !continuesInNext;
  });
  return batches.slice(-maxFaults).reverse();
}

/**
 * Returns the events at which a node has become the leader, with the latest first.
 * @param {Run} run
 * @param {number} last
 */
function elections({ roles, events }, last) {
  const won = roles.filter((role) => isLeading(role) && role.from <= last);
  return won.map(({ from }) => events[from]).reverse();
}
