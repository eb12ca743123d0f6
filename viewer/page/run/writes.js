// Follows each write to a disk until it is durable or a crash destroys it.

/** @import {RunEvent} from './events.js' */
import { addToList } from '../util/lists.js';

/**
 * @typedef {'in flight' | 'durable' | 'lost'} WriteFate
 *
 * @typedef {object} Write
 * @property {RunEvent} begin
 * @property {RunEvent | null} end the event that settled its fate
 * @property {WriteFate} fate at the end of the run
 */

/**
 * Returns the write that each `persist` or `durable` event is about.
 * @param {RunEvent[]} events
 */
export function joinWrites(events) {
  /** @type {Map<RunEvent, Write>} */
  const byEvent = new Map();
  /** @type {Map<number, Write[]>} each node's writes in flight, which complete in order */
  const queues = new Map();

  for (const event of events) {
    const queue = queues.get(event.node) ?? [];

    if (event.kind === 'persist') {
      /** @type {Write} */
      const write = { begin: event, end: null, fate: 'in flight' };
      addToList(queues, event.node, write);
      byEvent.set(event, write);
    } else if (event.kind === 'durable' && queue.length > 0) {
      const [write] = queue.splice(0, 1);
      write.end = event;
      write.fate = 'durable';
      byEvent.set(event, write);
    } else if (event.kind === 'crash') {
      settleAtCrash(queue.splice(0), event);
    }
  }
  return byEvent;
}

/**
 * The oldest writes in flight may survive a crash. A trace has their number only at the start of
 * the crash's text, as in "1 of 2 writes in flight survive" (runtime/sim/world_faults.cc).
 * @param {Write[]} writes
 * @param {RunEvent} crash
 */
function settleAtCrash(writes, crash) {
  const survivorCount = Number.parseInt(crash.text, 10) || 0;

  for (const [position, write] of writes.entries()) {
    write.end = crash;
    write.fate = position < survivorCount ? 'durable' : 'lost';
  }
}
