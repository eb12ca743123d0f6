// The short labels next to the events in the space-time diagram. The symbol and the lane already
// say much of what happened, and where.

/** @import {EventKind, RunEvent} from '../run/events.js' */
/** @import {Operation} from '../run/operations.js' */
import { printable } from '../json/format.js';
import { payloadOf } from '../run/events.js';
import { idText } from './names.js';
import { fullText } from './summaries.js';

/**
 * @typedef {object} Words
 * @property {string} name the type of the payload
 * @property {string} what the payload, with as many fields as the reader wants to see
 * @property {string} peer the id of the other node
 * @property {string} text the event's details
 */

/** @type {Record<EventKind, (words: Words) => string>} */
const patterns = {
  start: () => 'starts',
  deliver: ({ peer, what }) => `${peer}→ ${what}`,
  fire: ({ what }) => `fires ${what}`,
  input: ({ what }) => `input ${what}`,
  send: ({ peer, what }) => `→${peer} ${what}`,
  set_timer: ({ name }) => `sets ${name}`,
  cancel_timer: ({ name }) => `cancels ${name}`,
  persist: ({ what, text }) => withDetails(`writes ${what}`, text),
  durable: ({ what }) => `on disk: ${what}`,
  emit: ({ what }) => `output ${what}`,
  call: ({ what }) => what,
  result: ({ what }) => what,
  lose: ({ peer, text }) => withDetails(`→${peer} lost`, text),
  duplicate: ({ peer }) => `→${peer} duplicated`,
  undecodable: () => 'undecodable message',
  crash: ({ text }) => withDetails('crashes', text),
  restart: ({ text }) => withDetails('restarts', text),
  pause: () => 'paused',
  resume: () => 'continues',
  cut: ({ peer }) => `cut off from ${peer}`,
  heal: ({ peer }) => `reaches ${peer} again`,
  clock: ({ text }) => withDetails('clock', text),
  disk: ({ text }) => withDetails('disk', text),
  fail: ({ text }) => withDetails('fails', text),
  note: ({ text }) => text,
};

/**
 * Returns a label such as "→4 Vote {term: 1}".
 * @param {RunEvent} event
 * @param {string} what describes the payload, by default with all of its fields
 */
export function labelOf(event, what = fullText(payloadOf(event))) {
  const words = { name: printable(event.name), what, peer: idText(event.peer), text: event.text };
  return patterns[event.kind](words);
}

/**
 * Returns the label of the operation's result, or says that it has none.
 * @param {Operation} operation
 */
export function resultText({ result }) {
  return result ? labelOf(result) : 'no result';
}

/**
 * @param {string} label
 * @param {string} details
 */
function withDetails(label, details) {
  return details ? `${label}: ${details}` : label;
}
