// Part 4d: a key-value store on top of Raft, whose clients retry their calls.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf, readable } from '../../../../viewer/page/text/format.js';
import {
  alternativeOf,
  keyText,
  operationWords,
  resultWords,
} from '../../../../viewer/page/topics/operations.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import {
  recentRequests,
  requestsAt,
  responseChip,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { aboutEntry, aboutField, chip, row } from '../../../../viewer/page/topics/rows.js';
import { raft } from '../../4a-election/cards/raft.js';
import { task } from './task.js';

const maxShownCalls = 2;
const maxAskedServers = 5;
const maxValueLength = 20;

/** @type {Topic} */
export const topic = {
  timer: { name: 'RetryTimeout', legend: 'time until the client retries' },
  words: {
    ...raft.words,
    Call: ({ operation }) => operationWords(operation),
    Request: ({ id, operation }) => `call #${id.sequence}: ${operationWords(operation)}`,
    Reply: ({ id, result }) => `reply #${id.sequence}: ${resultWords(result)}`,
    Redirect: ({ leader }, names) =>
      leader === null ? 'I don’t know the leader' : `try ${names.tag(leader)}`,
    RetryTimeout: ({ sequence }) => `no reply: retry #${sequence}`,
    Done: ({ result }) => `the call returns: ${resultWords(result)}`,
  },

  nounOf: (end) => (isServer(end) ? 'server' : 'client'),
  cards: {
    node: (at) => (isServer(at) ? serverRows(at) : callRows(at, titleWithOperation)),
    covers: ['values', 'log', 'applied', 'outputs'],
  },

  sandbox: task,

  tour: {
    tiers: { upper: [2, 70, 4], lower: [21, 9, 37] },
    cards: { node: (at) => (isServer(at) ? serverRowsInTour(at) : callRows(at, titleWithNumber)) },
  },
};

/** @param {Moment} at */
function isServer({ view }) {
  return view?.values !== undefined;
}

/** @param {Moment} at */
function callsAt(at) {
  const responses = ['emit Done', 'emit Failed', 'emit Unknown'];
  return requestsAt(at, { inputs: ['input Call'], responses, idOf: ({ number }) => number });
}

/** @param {Moment} at */
function allCalls(at) {
  return at.ofEachNode().flatMap(callsAt);
}

/**
 * @param {Request} call
 * @returns {string}
 */
function keyOf({ input }) {
  return alternativeOf(input.content.operation).fields.key;
}

/**
 * Returns the key of the call that has begun or ended last. Games use only x.
 * @param {Moment} at
 */
function currentKey(at) {
  const [latest] = recentRequests(at, allCalls(at), 1);
  return latest ? keyOf(latest) : 'x';
}

/** @param {Request} call */
function titleWithOperation({ input }) {
  return operationWords(input.content.operation);
}

/** @param {Request} call */
function titleWithNumber({ input }) {
  return `call #${input.content.number}`;
}

/**
 * Shows a client's latest calls, and the servers that it has asked since making the last one.
 * @param {Moment} at
 * @param {(call: Request) => string} titleOf
 */
function callRows(at, titleOf) {
  const calls = callsAt(at);
  if (calls.length === 0) return [row('', chip('no calls', 'vacant'))];

  const requests = between(at.own('send Request'), calls[calls.length - 1].input);
  const asked = requests.slice(-maxAskedServers).map(({ peer }) => chip(at.tag(peer)));
  if (requests.length > asked.length) asked[0] = chip('…');

  const shown = recentRequests(at, calls, maxShownCalls);
  const rows = shown.map((call) => row(titleOf(call), outcomeChip(at, call)));
  return [...rows, asked.length > 0 && row('sent to', ...asked)];
}

/**
 * @param {Moment} at
 * @param {Request} call
 */
function outcomeChip(at, call) {
  if (call.end?.name !== 'Done') return unsuccessfulChip(call);

  const { result } = call.end.content;
  return responseChip(at, call.end, 'Stored' in result ? 'done' : resultWords(result));
}

/**
 * Appends change the end of a value, so that is what we show of a long one.
 * @param {Moment} at
 * @param {string} key
 */
function valueRow(at, key) {
  const { values } = at.view;
  const isSet = Object.hasOwn(values, key);
  const value = isSet ? readable(values[key]) : '';
  const end = value.length > maxValueLength ? `…${value.slice(-maxValueLength)}` : value;

  const shown = isSet ? chip(`"${end}"`, 'good') : chip('unset', 'vacant');
  return aboutField('values', row(`${keyText(key)} =`, aboutEntry(key, shown)));
}

/** @param {Moment} at */
function serverRows(at) {
  const { log, applied } = at.view;
  const entries = countOf(log.last_index, 'entry', 'entries');
  const uncommittedCount = log.last_index - log.commit_index;

  return [
    valueRow(at, currentKey(at)),
    aboutField('applied', row('applied', chip(`${applied} of ${entries}`))),
    uncommittedCount > 0 && row('', chip(`${uncommittedCount} not committed here`, 'busy')),
    log.is_recovering && row('', chip('recovering', 'busy')),
  ];
}

/** @param {Moment} at */
function serverRowsInTour(at) {
  const { log } = at.view;
  const appends = at.own('send AppendEntries', 'deliver AppendEntries');
  const hasLoggedCall = appends.some(({ content }) => content.entries.length > 0);
  const awaitsCommit = hasLoggedCall && log.last_index > log.commit_index;

  // Only a repeated call gets its reply at once, without going through the log.
  const repeated = at.own('send Reply').find(({ cause }) => cause?.name === 'Request');

  return [
    valueRow(at, 'x'),
    awaitsCommit && row('', chip(`logged entry ${log.last_index}`, 'busy')),
    repeated && row('', chip(`#${repeated.content.id.sequence} is a repeat`, 'busy')),
  ];
}
