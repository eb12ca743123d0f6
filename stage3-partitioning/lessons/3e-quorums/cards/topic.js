// Part 3e: leaderless replication, in which any node coordinates a read or write with a quorum.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { keyText } from '../../../../viewer/page/topics/operations.js';
import {
  recentRequests,
  responseChip,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { aboutEntry, aboutField, chip, row } from '../../../../viewer/page/topics/rows.js';
import { present } from '../../../../viewer/page/util/lists.js';
import { newestMapRows } from '../../3b-rebalancing/cards/slots.js';
import { copiesIn, requestsOf, siblingWords, valueRows, valueWords } from './replicas.js';
import { task } from './task.js';
import { quorumsTour } from './tour_cards.js';

const maxShownRequests = 3;

/** @type {Topic} */
export const topic = {
  words: {
    Get: ({ key }) => `read ${keyText(key)}`,
    Put: putWords,
    Delete: ({ key }) => `delete ${keyText(key)}`,
    GetResult: ({ values }) => `the read returns ${valueWords(values)}`,
    Stored: () => 'the write succeeds',
    ReadReplica: ({ key }) => `what is ${keyText(key)}?`,
    ReadReplicaReply: ({ copy }) => `I have ${siblingWords(copy)}`,
    WriteReplica: ({ copy }) => `store ${siblingWords(copy)}`,
    WriteReplicaReply: () => 'stored',
    CompareSubtrees: () => 'do our copies match?',
    CompareKeys: () => 'these are my keys',
    Exchange: () => 'here is what you lack',
    RepairTimeout: () => 'time for a repair',
  },

  cards: {
    node: (at) => [...copyRows(at), ...requestRows(at)],
    board: newestMapRows,
    covers: ['slots', 'outputs'],
  },

  sandbox: task,

  tour: quorumsTour,
};

/**
 * A write with a context replaces the values of the read from which that context came. A puzzle
 * may hide the field.
 * @param {{context?: string}} put
 */
function isBlind(put) {
  return !('context' in put) || put.context === '';
}

/** @param {{key: string, value: string, context?: string}} put */
function putWords(put) {
  const key = keyText(put.key);
  const value = quoted(put.value);
  return isBlind(put) ? `write ${key} = ${value}` : `replace what was read of ${key} with ${value}`;
}

/**
 * Returns the key of the request that has begun or ended last, anywhere.
 * @param {Moment} at
 * @returns {string | undefined}
 */
function currentKey(at) {
  const requests = at.ofEachNode().flatMap(requestsOf);
  const [latest] = recentRequests(at, requests, 1);
  return latest?.input.content.key;
}

/**
 * Shows the node's slots, and its copy of the current key.
 * @param {Moment} at
 */
function copyRows(at) {
  const slots = Object.keys(at.view.slots).map((slot) => aboutEntry(slot, chip(slot)));
  if (slots.length === 0) return [row('', chip('serves no slot: it only coordinates', 'vacant'))];

  const key = currentKey(at);
  const rows = [
    row(slots.length === 1 ? 'replica in slot' : 'replica in slots', ...slots),
    ...(key === undefined ? [] : keyRows(at, key)),
  ];
  return present(rows).map((each) => aboutField('slots', each));
}

/**
 * @param {Moment} at
 * @param {string} key
 */
function keyRows(at, key) {
  const title = `${keyText(key)} =`;
  const values = copiesIn(at.view.slots).get(key);
  const isDeleted = values?.length === 0;
  const rows = isDeleted ? [row(title, chip('deleted', 'vacant'))] : valueRows(title, values ?? []);

  const slot = Object.keys(at.view.slots).find((each) => key in at.view.slots[each]);
  if (slot === undefined) return rows;
  return present(rows).map(({ title, chips }) =>
    row(title, ...chips.map((each) => aboutEntry(`${slot}.${key}`, each))),
  );
}

/** @param {Moment} at */
function requestRows(at) {
  const key = currentKey(at);
  const requests = requestsOf(at).filter(({ input }) => input.content.key === key);
  return recentRequests(at, requests, maxShownRequests).map((request) =>
    row(requestTitle(request), outcomeChip(at, request)),
  );
}

/** @param {Request} request */
function requestTitle({ input: { name, content } }) {
  if (name !== 'Put') return name === 'Get' ? 'read' : 'delete';
  return `${isBlind(content) ? 'write' : 'replace with'} ${quoted(content.value)}`;
}

/**
 * @param {Moment} at
 * @param {Request} request
 */
function outcomeChip(at, request) {
  const { end } = request;
  if (end?.name === 'GetResult') {
    return responseChip(at, end, `returns ${valueWords(end.content.values)}`);
  }
  return end?.name === 'Stored' ? responseChip(at, end, 'stored') : unsuccessfulChip(request);
}
