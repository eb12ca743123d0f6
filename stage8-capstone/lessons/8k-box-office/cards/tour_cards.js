// The tour of 8k, which follows one purchase from the customer to the store and back.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Rows} from '../../../../viewer/page/topics/rows.js' */
/** @import {TourSettings} from '../../../../viewer/page/topics/topic.js' */
import { resultWords } from '../../../../viewer/page/topics/operations.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';

/** The nodes in the tour's run. */
const ids = { gateway: 2, server: 12, storeClient: 30, replicas: [33, 32, 31] };

/** @type {Record<string, string>} the outsider at the other end of each input or output */
const outsidersByType = {
  Request: 'customer',
  Response: 'customer',
  Charge: 'payment provider',
  Charged: 'payment provider',
};

/** @type {Record<string, (at: Moment) => Rows>} */
const rowsByNoun = {
  customer: customerRows,
  gateway: (at) => [row('open requests', chip(at.view.open_requests))],
  server: serverRows,
  'payment provider': (at) => [row('charges', chip(count(at, 'input Charged')))],
  replica: replicaRows,
};

/** @type {TourSettings} */
export const boxOfficeTour = {
  words: {
    Request: ({ operation }) =>
      'Buy' in operation ? purchaseWords(operation) : storeCallWords(operation),
    Forward: ({ request }) => purchaseWords(request.operation),
    Work: () => 'admits the order',
    Call: ({ operation }) => storeCallWords(operation),
    AppendEntries: () => 'replicate',
    AppendReply: ({ success }) => (success ? 'replicated' : 'rejected'),
    Reply: (reply) => storeResultWords('response' in reply ? reply.response.result : reply.result),
    Done: ({ result }) => storeResultWords(result),
    Charge: ({ order }) => `charge order ${order}, only once`,
    Charged: () => 'paid',
    Response: ({ result }) => resultWords(result),
  },
  hidesRoles: true,
  outsiders: { customer: 'user', 'payment provider': '$' },
  tiers: {
    upper: ['customer', ids.gateway, ids.server, 'payment provider'],
    lower: [...ids.replicas, ids.storeClient],
  },
  peerOf,
  cards: { node: (at) => rowsByNoun[at.noun]?.(at) ?? [] },
};

/**
 * The server and the store's client talk through inputs and outputs, like the outsiders.
 * @param {RunEvent} event
 * @param {Moment} at
 */
function peerOf({ kind, name }, at) {
  const isRelayed = kind === 'input' && (name === 'Call' || name === 'Done');
  return isRelayed ? at.all(`emit ${name}`).at(-1)?.node : outsidersByType[name];
}

/** @param {{Buy: {seat: number, order: number}}} operation */
function purchaseWords({ Buy: { seat, order } }) {
  return `order ${order}: buy seat ${seat}`;
}

/**
 * Our solution stores a claim as the seat and the order, each followed by a space.
 * @param {string} claim
 */
function claimWords(claim) {
  const [seat, order] = claim.split(' ');
  return `seat ${seat}: order ${order}`;
}

/** @param {Record<string, any>} operation */
function storeCallWords(operation) {
  return 'Append' in operation
    ? `claim ${claimWords(operation.Append.value)}`
    : 'who claimed first?';
}

/** @param {Record<string, any>} result */
function storeResultWords(result) {
  return 'Value' in result
    ? `first claim on ${claimWords(result.Value.value)}`
    : resultWords(result);
}

/** @param {Moment} at */
function customerRows(at) {
  const isBegun = count(at, 'input Request') > 0;
  const isDone = count(at, 'emit Response') > 0;
  return [stepRow('ticket', { isBegun, isDone })];
}

/**
 * The server makes two calls to the store: one to claim the seat, and one to see who was first.
 * @param {Moment} at
 */
function serverRows(at) {
  const hasCalled = count(at, 'emit Call') > 0;
  const hasClaimed = count(at, 'input Done') >= 1;
  const hasVerified = count(at, 'input Done') >= 2;
  const hasCharged = count(at, 'input Charged') > 0;

  return [
    stepRow('claim', { isBegun: hasCalled, isDone: hasClaimed }),
    stepRow('verify', { isBegun: hasClaimed, isDone: hasVerified }),
    stepRow('charge', { isBegun: hasVerified, isDone: hasCharged }),
  ];
}

/** @param {Moment} at */
function replicaRows({ view }) {
  const [claim] = Object.values(view.values);
  if (claim) return [row('', chip(claimWords(claim), 'good'))];
  return [row('', view.log.last_index > view.applied && chip('claim is in the log', 'busy'))];
}

/**
 * @param {string} text
 * @param {{isBegun: boolean, isDone: boolean}} state
 */
function stepRow(text, { isBegun, isDone }) {
  if (isDone) return row('', chip(`✓ ${text}`, 'good'));
  return row('', chip(text, isBegun ? 'busy' : 'vacant'));
}

/**
 * @param {Moment} at
 * @param {string} pattern
 */
function count(at, pattern) {
  return at.all(pattern).length;
}
