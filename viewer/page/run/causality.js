// The happened-before relation (Lamport 1978), derived from a run's vector clocks.

/** @import {RunEvent} from './events.js' */
/** @import {Run} from './run.js' */

/**
 * Returns how an event relates to the chosen one.
 * @param {Run} run
 * @param {RunEvent} chosen
 * @param {RunEvent} event
 * @returns {'itself' | 'past' | 'future' | 'concurrent'}
 */
export function relationTo(run, chosen, event) {
  if (event === chosen) return 'itself';

  const origin = observedEvent(run, chosen);
  const other = observedEvent(run, event);
  const isChosenALoss = origin !== chosen;

  if (happenedBefore(run, other, origin)) return 'past';

  // A loss has the past of its send, but no future, since nobody learns of it.
  if (isChosenALoss) return other === origin ? 'past' : 'concurrent';
  return other === origin || happenedBefore(run, origin, other) ? 'future' : 'concurrent';
}

/**
 * Returns the event's Lamport timestamp, which is the length of the longest causal chain that ends
 * with it.
 * @param {Run} run
 * @param {RunEvent} target
 */
export function lamportTime(run, target) {
  /** @type {number[][]} the timestamps of each lane's events so far */
  const timesByLane = run.lanes.map(() => []);
  let time = 0;

  for (const event of run.events.slice(0, target.index + 1)) {
    const lane = run.laneOf(event);
    const clock = run.clocks[event.index];
    const isObserved = lane >= 0 && clock[lane] > 0;
    if (!isObserved) continue;

    // A vector clock counts the events of each lane that have happened before.
    const predecessors = clock.map((count, other) => timesByLane[other][count - 1] ?? 0);
    time = 1 + Math.max(timesByLane[lane].at(-1) ?? 0, ...predecessors);
    timesByLane[lane].push(time);
  }
  return time;
}

/**
 * No node observes the loss of a message, so its send has to stand in for it.
 * @param {Run} run
 * @param {RunEvent} event
 */
function observedEvent(run, event) {
  return event.kind === 'lose' ? (run.messageOf.get(event)?.send ?? event) : event;
}

/**
 * @param {Run} run
 * @param {RunEvent} earlier
 * @param {RunEvent} later
 */
function happenedBefore(run, earlier, later) {
  const lane = run.laneOf(earlier);
  const count = run.clocks[earlier.index][lane];
  return earlier !== later && count > 0 && run.clocks[later.index][lane] >= count;
}
