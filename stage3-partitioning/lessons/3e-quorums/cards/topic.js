// Part 3e: leaderless replication, in which any node coordinates a read or write with a quorum.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { keyText } from '../../../../viewer/page/topics/operations.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import {
  eventsOf,
  recentRequests,
  responseChip,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { copiesIn, requestsOf, siblingWords, valueRows, valueWords } from './replicas.js';
import { quorumsTour } from './tour_cards.js';

const maxShownRequests = 3;

/** This part's games have at most two partitions, and a node has at most one slot of each. */
const maxSlotsInSmallMap = 2;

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
    covers: ['slots', 'outputs'],
  },
  evidence,

  sandbox: {
    steps: [
      'Isolate one of the three replicas, other than N21.',
      'Write x at both N9 and N21. Then read it, and look at the siblings.',
      'At the node that has read, replace the siblings with a capital letter, and read again.',
    ],
    progress,
    lesson:
      'Two of three replicas make a quorum, so one may be missing. Writes that know nothing of ' +
      'each other are all kept, until a write that has seen them replaces them.',
  },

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

/** @param {Moment} at */
function slotCountOf(at) {
  return Object.keys(at.view.slots).length;
}

/** @param {Moment} at */
function copyRows(at) {
  if (slotCountOf(at) === 0) return [row('', chip('not a replica: it only coordinates', 'vacant'))];

  const key = currentKey(at);
  if (key === undefined) return [row('', chip('replica, still empty'))];

  // Views list slots but not which of them a key belongs to, so we guess: in a small map, a node
  // with slots is a replica of every key. In a larger one, we don't claim that it is.
  const isSmallMap = at.nodes.every((id) => slotCountOf(at.of(id)) <= maxSlotsInSmallMap);
  const values = copiesIn(at.view.slots).get(key) ?? [];
  return valueRows(`${isSmallMap ? 'replica: ' : ''}${keyText(key)} =`, values);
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

/** @param {Moment} failure */
function evidence(failure) {
  const key = currentKey(failure);
  const requests = failure.ofEachNode().flatMap(requestsOf);
  const onKey = requests.filter(({ input }) => input.content.key === key);
  return recentRequests(failure, onKey, maxShownRequests).flatMap(eventsOf);
}

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  const isolation = at.all('note isolate').find(({ node }) => slotCountOf(at.of(node)) > 0);
  if (!isolation) return { doneCount: 0 };

  const reads = between(at.all('emit GetResult'), isolation);
  const withSiblings = reads.find(({ content }) => content.values.length > 1);
  if (!withSiblings) return { doneCount: 1 };

  const siblings = [...withSiblings.content.values];
  /** @param {RunEvent} read */
  const hasReplaced = ({ content }) => !siblings.some((value) => content.values.includes(value));
  const final = between(reads, withSiblings).find(hasReplaced);
  if (!final) return { doneCount: 2 };

  const outcome =
    `Although ${at.tag(isolation.node)} was isolated, the writes succeeded. A read returned the ` +
    `siblings ${valueWords(siblings)}, and after they were replaced, only ` +
    `${valueWords(final.content.values)}.`;
  return { doneCount: 3, outcome };
}
