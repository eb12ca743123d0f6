// Helps the topics whose nodes take requests from their applications, and respond to them.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Moment} from './moment.js' */
import { clipped, quoted } from '../text/format.js';
import { chip, latest } from './rows.js';

const maxKeyLength = 26;
const plainKey = /^[a-z]{1,12}$/;

/**
 * @typedef {object} Request
 * @property {RunEvent} input
 * @property {RunEvent | undefined} end the response, or a crash that has prevented one
 */

/**
 * Pairs each of the node's requests with its response.
 * @param {Moment} at
 * @param {object} protocol
 * @param {string[]} protocol.inputs patterns such as "input Get"
 * @param {string[]} protocol.responses patterns such as "emit Done"
 * @param {(content: any) => unknown} protocol.idOf what a request and its response have in common
 */
export function requestsAt(at, { inputs, responses, idOf }) {
  /** @type {Request[]} */
  const requests = [];
  /** @type {Map<unknown, Request>} */
  const open = new Map();

  for (const event of at.own(...inputs, ...responses, 'crash')) {
    if (event.kind === 'input') {
      const request = { input: event, end: undefined };
      requests.push(request);
      open.set(idOf(event.content), request);
      continue;
    }

    const endedIds = event.kind === 'crash' ? [...open.keys()] : [idOf(event.content)];
    for (const id of endedIds) {
      const request = open.get(id);
      if (request) request.end = event;
      open.delete(id);
    }
  }
  return requests;
}

/**
 * Returns the requests in the order in which they have ended or, if they are open, begun.
 * @param {Request[]} requests
 */
export function sortedByActivity(requests) {
  /** @param {Request} request */
  const lastActivity = ({ input, end }) => (end ?? input).index;
  return requests.toSorted((one, other) => lastActivity(one) - lastActivity(other));
}

/**
 * Keeps the requests that have begun or ended most recently, and those whose values are quoted by
 * a verdict.
 * @param {Moment} at
 * @param {Request[]} requests
 * @param {number} count
 */
export function recentRequests(at, requests, count) {
  /** @param {Request} request */
  const isCited = ({ input, end }) =>
    at.cited.quotes(input.content) || at.cited.quotes(end?.content);

  const byActivity = sortedByActivity(requests);
  const newest = byActivity.at(-1);
  const kept = latest(byActivity, count, (request) => request === newest || isCited(request));
  return requests.filter((request) => kept.includes(request));
}

/**
 * Describes a request that is still open, or whose response says only how it has failed.
 * @param {Request} request
 */
export function unsuccessfulChip({ end }) {
  if (!end) return chip('waiting', 'busy');
  return chip(end.kind === 'crash' ? 'lost in a crash' : spaced(end.name), 'bad');
}

/**
 * Describes a successful response, which is red if it is the one that violates a rule.
 * @param {Moment} at
 * @param {RunEvent} response
 * @param {string} text
 */
export function responseChip(at, response, text) {
  return chip(text, response.index === at.cited.failure ? 'bad' : 'good');
}

/**
 * Returns the request's input, and its end if it has one.
 * @param {Request} request
 */
export function eventsOf({ input, end }) {
  return end ? [input, end] : [input];
}

/**
 * JSON has a std::variant as an object with one field, which is named after the alternative.
 * @param {Record<string, any>} variant
 */
export function alternativeOf(variant) {
  const [[type, fields]] = Object.entries(variant);
  return { type, fields };
}

/**
 * Describes an operation of a key-value store.
 * @param {Record<string, any>} operation
 */
export function operationWords(operation) {
  const { type, fields } = alternativeOf(operation);
  if (type === 'Get') return `read ${keyText(fields.key)}`;
  if (type === 'Put') return `set ${keyText(fields.key)} to ${quoted(fields.value)}`;
  if (type === 'Append') return `append ${quoted(fields.value)} to ${keyText(fields.key)}`;
  return `${spaced(type)} ${keyText(fields.key)}`;
}

/**
 * Describes the result of such an operation.
 * @param {Record<string, any>} result
 */
export function resultWords(result) {
  const { type, fields } = alternativeOf(result);
  if (type === 'Swapped') return fields.swapped ? 'swapped' : 'not swapped';
  if (type !== 'Found' && type !== 'Value') return spaced(type);
  return fields.value === null ? 'it has no value' : `it is ${quoted(fields.value)}`;
}

/**
 * A key such as x reads well as it is, whereas a key such as "1" could be taken for a value.
 * @param {string} key
 */
export function keyText(key) {
  return plainKey.test(key) ? key : `key ${clipped(JSON.stringify(key), maxKeyLength)}`;
}

/**
 * Turns "NotExecuted" into "not executed".
 * @param {string} typeName
 */
function spaced(typeName) {
  return typeName.replace(/\B[A-Z]/g, ' $&').toLowerCase();
}
