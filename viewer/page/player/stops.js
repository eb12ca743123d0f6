// Chooses the points at which the player pauses.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
import { isFault, stepOf } from '../run/events.js';
import { isLeading } from '../run/roles.js';
import { present } from '../util/lists.js';

/**
 * @typedef {object} Stop
 * @property {RunEvent | null} focus the event that the caption is about
 * @property {number} last the index of the last event that has happened, such as the final effect
 *   of the focused handler
 * @property {string} [caption] without one, the player describes the focus
 */

const openingCaption =
  'Press Play to watch this run. It pauses whenever there is something to notice.';

/** A tour's author gets its writes drawn by using one of these words in a caption. */
const wordsAboutDisks = /disk|durable|persist/;

/** Events of these kinds merely set the stage, so we open the scene after them. */
const preparations = ['note', 'start', 'set_timer', 'persist', 'durable'];

/**
 * Returns the start, the end, and between them a tour's captions, a failure's main findings, or
 * the faults and elections of a run that has passed.
 * @param {Run} run a run with at least one event
 * @returns {Stop[]}
 */
export function findStops(run) {
  const stops = run.isTour ? captionStops(run) : eventStops(run);

  const end = run.events.length - 1;
  const coveredEnd = stops.at(-1)?.last ?? -1;
  if (run.isTour) {
    // A tour plays on if messages are still to arrive after its last caption.
    const hasLaterDelivery = run.log.find(['deliver'], end).some(({ index }) => index > coveredEnd);
    if (hasLaterDelivery) stops.push({ focus: null, last: end, caption: run.captions.at(-1) });
  } else if (coveredEnd < end) {
    stops.push({ focus: run.events[end], last: end });
  }

  const firstFocus = stops.at(0)?.focus ?? run.events[end];
  const opening = { focus: null, last: lastPreparation(run, firstFocus), caption: openingCaption };
  return [opening, ...stops];
}

/**
 * Writes matter if a node recovers from its disk, or if a tour talks about them.
 * @param {Run} run
 */
export function isAboutDisks({ events, captions }) {
  const hasRestart = events.some(({ kind }) => kind === 'restart');
  return hasRestart || captions.some((caption) => wordsAboutDisks.test(caption));
}

/**
 * @param {Run} run
 * @returns {Stop[]}
 */
function captionStops(run) {
  return run.witnesses.map((focus, position) => {
    const last = lastEffect(run, focus, run.witnesses[position + 1]);
    return { focus, last, caption: run.captions[position] };
  });
}

/**
 * @param {Run} run
 * @returns {Stop[]}
 */
function eventStops(run) {
  const focuses = run.head.violation ? explainedEvents(run) : faultsAndElections(run);
  const stops = focuses.map((focus) => ({ focus, last: run.endOfStep(focus.index) }));

  // A restart ends together with the start that follows it.
  return stops.filter(({ last }, position) => last !== stops[position + 1]?.last);
}

/**
 * Returns the events of the main findings in order. The failure stands in for its step.
 * @param {Run} run
 */
function explainedEvents({ mainFindings, failure }) {
  const steps = mainFindings.map(({ event }) => event);
  const others = steps.filter((step) => !failure || step !== stepOf(failure));
  return present([...others, failure]).sort((one, other) => one.index - other.index);
}

/** @param {Run} run */
function faultsAndElections({ events, roles }) {
  const elections = new Set(roles.filter(isLeading).map(({ from }) => events[from]));

  // A partition consists of many cuts, but deserves only one stop.
  return events.filter((event) => {
    const next = events.at(event.index + 1);
    const isLastOfBatch = next?.kind !== event.kind || next.at !== event.at;
    return elections.has(event) || (isFault(event) && isLastOfBatch);
  });
}

/**
 * Returns the index of the last event that belongs to the same handler as the focus.
 * @param {Run} run
 * @param {RunEvent} focus
 * @param {RunEvent | undefined} nextFocus
 */
function lastEffect({ events }, focus, nextFocus) {
  /** @param {RunEvent | undefined} event */
  const belongsToFocus = (event) => {
    if (!event?.cause || event === nextFocus || event.at !== focus.at) return false;
    return event.cause === focus || event.cause === focus.cause;
  };

  let last = focus.index;
  while (belongsToFocus(events.at(last + 1))) last += 1;
  return last;
}

/**
 * Returns the index of the last event before the action begins, or -1.
 * @param {Run} run
 * @param {RunEvent} firstFocus
 */
function lastPreparation({ head, events, log }, firstFocus) {
  // A tour that begins in the middle of a run introduces each node's state in a note.
  const firstReports = present(head.nodes.map((id) => log.stateReports(id, Infinity).at(0)));
  const introductions = firstReports.filter(({ kind }) => kind === 'note');
  const lastIntroduction = Math.max(-1, ...introductions.map(({ index }) => index));

  const firstAction = events.find(
    ({ index, kind }) => index > lastIntroduction && !preparations.includes(kind),
  );
  return Math.min(firstFocus.index, firstAction?.index ?? Infinity) - 1;
}
