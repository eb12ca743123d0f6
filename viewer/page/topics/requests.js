// Helps the topics whose nodes take requests from their applications, and respond to them.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Moment} from './moment.js' */
import { spaced } from './operations.js';
import { aboutEvent, chip, latest } from './rows.js';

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
 * Keeps the requests that have begun or ended most recently, and those to which a verdict refers.
 * @param {Moment} at
 * @param {Request[]} requests
 * @param {number} count
 */
export function recentRequests(at, requests, count) {
  /** @param {Request} request */
  const isCited = ({ input, end }) =>
    at.cited.includes(input) || at.cited.quotes([input.content, end?.content]);

  const byActivity = sortedByActivity(requests);
  const newest = byActivity.at(-1);
  const kept = latest(byActivity, count, (request) => request === newest || isCited(request));
  return requests.filter((request) => kept.includes(request));
}

/**
 * Describes a request that is still open, or whose response says only how it has failed.
 * @param {Request} request
 */
export function unsuccessfulChip({ input, end }) {
  if (!end) return aboutEvent(input, chip('waiting', 'busy'));

  const text = end.kind === 'crash' ? 'crashed before responding' : spaced(end.name);
  return aboutEvent(end, chip(text, 'bad'));
}

/**
 * Describes a successful response, which is red if it is the one that violates a rule.
 * @param {Moment} at
 * @param {RunEvent} response
 * @param {string} text
 */
export function responseChip(at, response, text) {
  return aboutEvent(response, chip(text, at.cited.toneOf(response)));
}
