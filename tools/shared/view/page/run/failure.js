// What a failed run's witnesses stand for.

/** @import {RunEvent} from './events.js' */
/** @import {Run} from './run.js' */
/** @import {TraceHead} from './trace.js' */

/** @typedef {'Violation' | 'Last change' | 'Evidence' | 'Injected fault'} WitnessKind */

/**
 * Says why an event is a witness, or returns null if it isn't one or the run has passed.
 * @param {Run} run
 * @param {RunEvent | null} event
 * @returns {WitnessKind | null}
 */
export function witnessKind(run, event) {
  if (!run.head.violation || !event || !run.witnesses.includes(event)) return null;
  if (event === run.failure) {
    // If the test has marked nothing, we don't know that this event is the wrong one.
    const isMarkedByTest = run.head.witnesses.length > 0;
    return isMarkedByTest && !hasMissedDeadline(run) ? 'Violation' : 'Last change';
  }

  // The model checker also marks the faults that it has injected.
  return run.head.world === 'search' ? 'Injected fault' : 'Evidence';
}

/**
 * Whether the run has failed because of something that never happened. No event is wrong in that
 * case, so the test has marked the last one that mattered, and then waited in vain.
 * @param {Run} run
 */
export function hasMissedDeadline({ head, failure }) {
  if (head.is_timeout) return true;
  return head.kind === 'progress' && failure !== undefined && failure.at < head.end;
}

/**
 * A missed deadline has no witness. Its verdict describes the final states of the nodes that it
 * names, so we look for the last event that has changed one of those. A restart always counts.
 * @param {TraceHead} head
 * @param {RunEvent[]} events
 */
export function lastChangeOfAccused({ kind, witnesses, violation_nodes: accused }, events) {
  if (kind !== 'progress' || witnesses.length > 0) return undefined;

  /** @type {Map<number, string>} */
  const views = new Map();
  /** @type {RunEvent | undefined} */
  let lastChange;

  for (const event of events) {
    if (event.state === undefined || !accused.includes(event.node)) continue;

    const view = JSON.stringify(event.state);
    const previous = views.get(event.node);
    const isChange = view !== previous || event.kind === 'start';
    if (previous !== undefined && isChange) lastChange = event;
    views.set(event.node, view);
  }
  return lastChange;
}
