// What a failed run's witnesses stand for.

/** @import {RunEvent} from './events.js' */
/** @import {Run} from './run.js' */

/** @typedef {'Violation' | 'Example' | 'Evidence' | 'Injected fault'} WitnessKind */

/**
 * Says why the test has marked an event, or returns null if it hasn't or the run has passed.
 * @param {Run} run
 * @param {RunEvent | null | undefined} event
 * @returns {WitnessKind | null}
 */
export function witnessKind({ head, witnesses, failure }, event) {
  if (!head.violation || !event || !witnesses.includes(event)) return null;

  // The model checker also marks the faults that it has injected.
  if (event !== failure) return head.world === 'search' ? 'Injected fault' : 'Evidence';

  // No event is wrong if the test has waited in vain, or if a total has exceeded a limit.
  if (head.is_timeout) return 'Evidence';
  return head.kind === 'cost' ? 'Example' : 'Violation';
}

/**
 * Returns the event that violates a rule, if the test has marked one.
 * @param {Run} run
 */
export function violatingEvent(run) {
  return witnessKind(run, run.failure) === 'Violation' ? run.failure : undefined;
}
