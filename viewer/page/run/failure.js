// What a failed run's witnesses stand for.

/** @import {RunEvent} from './events.js' */
/** @import {Operation} from './operations.js' */
/** @import {Run} from './run.js' */
/** @import {TraceHead} from './trace.js' */
import { present } from '../util/lists.js';

/**
 * @typedef {'Violation' | 'Example' | 'Last change' | 'Unanswered call'} FailureKind
 * @typedef {FailureKind | 'Evidence' | 'Injected fault'} WitnessKind
 */

/**
 * Says why an event is a witness, or returns null if it isn't one or the run has passed.
 * @param {Run} run
 * @param {RunEvent | null} event
 * @returns {WitnessKind | null}
 */
export function witnessKind(run, event) {
  if (!run.head.violation || !event || !run.witnesses.includes(event)) return null;
  if (event === run.failure) return kindOfFailure(run, event);

  // The model checker also marks the faults that it has injected.
  return run.head.world === 'search' ? 'Injected fault' : 'Evidence';
}

/**
 * @param {Run} run
 * @param {RunEvent} failure
 * @returns {FailureKind}
 */
function kindOfFailure(run, failure) {
  const { head, events, operations } = run;
  if (run.overdueInput) return 'Unanswered call';
  if (failure === unansweredInput(head, events, operations)) return 'Unanswered call';

  // If the test has marked nothing, we don't know that this event is the wrong one.
  if (head.witnesses.length === 0 || hasMissedDeadline(run)) return 'Last change';

  // A limit on costs usually applies to a total, to which the marked event merely contributes.
  return head.kind === 'cost' ? 'Example' : 'Violation';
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
 * A missed deadline has no witness, so we look for the event after which the nodes that the verdict
 * names got stuck. Returns undefined for any other run, or if there is no such event.
 * @param {TraceHead} head
 * @param {RunEvent[]} events
 * @param {Operation[]} operations
 */
export function startOfStall(head, events, operations) {
  if (!lacksWitnessOfStall(head)) return undefined;

  const candidates = [lastChange(head, events), unansweredInput(head, events, operations)];
  return present(candidates)
    .sort((one, other) => one.index - other.index)
    .at(-1);
}

/**
 * Whether the test has waited in vain, and marked no event.
 * @param {TraceHead} head
 */
export function lacksWitnessOfStall({ kind, witnesses }) {
  return kind === 'progress' && witnesses.length === 0;
}

/**
 * Returns the input with which a named node has received its oldest call that has no result.
 * @param {TraceHead} head
 * @param {RunEvent[]} events
 * @param {Operation[]} operations
 */
function unansweredInput(head, events, operations) {
  if (!lacksWitnessOfStall(head)) return undefined;

  const accused = head.violation_nodes;
  const open = operations.find(({ call, result }) => !result && accused.includes(call.peer));
  return open && events.find(({ kind, cause }) => kind === 'input' && cause === open.call);
}

/**
 * Returns the last event that has changed the view of a named node. A restart always counts.
 * @param {TraceHead} head
 * @param {RunEvent[]} events
 */
function lastChange({ violation_nodes: accused }, events) {
  /** @type {Map<number, string>} */
  const views = new Map();
  /** @type {RunEvent | undefined} */
  let latest;

  for (const event of events) {
    if (event.state === undefined || !accused.includes(event.node)) continue;

    const view = JSON.stringify(event.state);
    const previous = views.get(event.node);
    const isChange = view !== previous || event.kind === 'start';
    if (previous !== undefined && isChange) latest = event;
    views.set(event.node, view);
  }
  return latest;
}
