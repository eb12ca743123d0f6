// Follows each message from its send to its arrivals and losses.

/** @import {RunEvent} from './events.js' */
import { isClientEvent } from './events.js';

/**
 * @typedef {object} Message
 * @property {RunEvent} send
 * @property {RunEvent[]} arrivals
 * @property {RunEvent[]} losses
 * @property {RunEvent | null} duplication the event at which the network made a second copy
 */

/**
 * Returns how many copies of the message have traveled.
 * @param {Message} message
 */
export function copyCount({ duplication }) {
  return duplication ? 2 : 1;
}

/**
 * Returns the message that each event is about. A loss or duplication also gets the name of its
 * message, which the trace doesn't repeat.
 * @param {RunEvent[]} events
 */
export function joinMessages(events) {
  /** @type {Map<number, Message>} */
  const byId = new Map();
  /** @type {Map<RunEvent, Message>} */
  const byEvent = new Map();

  for (const event of events) {
    if (event.id === 0 || isClientEvent(event)) continue;
    if (event.kind === 'send') {
      byId.set(event.id, { send: event, arrivals: [], losses: [], duplication: null });
    }

    // A message is unknown if it was sent before the trace begins.
    const message = byId.get(event.id);
    if (!message) continue;

    byEvent.set(event, message);
    addFate(message, event);
  }
  return byEvent;
}

/**
 * @param {Message} message
 * @param {RunEvent} event
 */
function addFate(message, event) {
  if (event.kind === 'deliver' || event.kind === 'undecodable') {
    message.arrivals.push(event);
  } else if (event.kind === 'lose') {
    message.losses.push(event);
    event.name = message.send.name;
  } else if (event.kind === 'duplicate') {
    message.duplication = event;
    event.name = message.send.name;
  }
}
