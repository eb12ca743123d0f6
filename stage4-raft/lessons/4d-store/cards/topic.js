// Part 4d: a key-value store on top of Raft, whose clients retry their calls.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf, quoted, readable } from '../../../../viewer/page/text/format.js';
import {
  alternativeOf,
  keyText,
  operationWords,
  resultWords,
} from '../../../../viewer/page/topics/operations.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import {
  eventsOf,
  recentRequests,
  requestsAt,
  responseChip,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { raft } from '../../4a-election/cards/raft.js';

const maxShownCalls = 2;
const maxCallsInEvidence = 3;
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
  evidence: (failure) =>
    recentRequests(failure, callsOnCurrentKey(failure), maxCallsInEvidence).flatMap(eventsOf),

  sandbox: {
    steps: [
      'Have the client append to x, and drop the leader’s reply.',
      'Wait until the client has retried, and its call has returned.',
      'Do it again, but crash the leader before the retry arrives.',
    ],
    progress,
    lesson:
      'Every server records each client’s calls as it applies the log. A retry is therefore ' +
      'recognized even after the leader has crashed, and simply gets the old result.',
  },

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

/** @param {Moment} at */
function callsOnCurrentKey(at) {
  const key = currentKey(at);
  return allCalls(at).filter((call) => keyOf(call) === key);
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
  const value = readable(at.view.values[key] ?? '');
  const end = value.length > maxValueLength ? `…${value.slice(-maxValueLength)}` : value;
  return row(`${keyText(key)} =`, value ? chip(`"${end}"`, 'good') : chip('unset', 'vacant'));
}

/** @param {Moment} at */
function serverRows(at) {
  const { log, applied } = at.view;
  const uncommittedCount = log.last_index - log.commit_index;

  return [
    valueRow(at, currentKey(at)),
    row('applied', chip(`${applied} of ${countOf(log.last_index, 'entry', 'entries')}`)),
    uncommittedCount > 0 && row('', chip(`${uncommittedCount} not committed`, 'busy')),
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

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  const retried = allCalls(at).flatMap((call) => {
    const loss = lostReplyOf(at, call);
    return loss ? [{ ...call, loss }] : [];
  });
  if (retried.length === 0) return { doneCount: 0 };

  const returned = retried.filter(({ end }) => end?.name === 'Done');
  if (returned.length === 0) return { doneCount: 1 };

  const failover = returned.find(
    ({ loss, end }) => between(at.of(loss.node).own('crash'), loss, end).length > 0,
  );
  if (!failover?.end) return { doneCount: 2 };

  const appended = quoted(failover.input.content.operation.Append.value);
  const responder = at.after(failover.end).of(failover.end.cause?.peer ?? 0);
  const outcome =
    `The reply for appending ${appended} was lost and ${at.tag(failover.loss.node)} crashed, so ` +
    `${at.tag(responder.id)} answered the retry. x is ${quoted(responder.view.values.x)}: each ` +
    'append took effect once.';
  return { doneCount: 3, outcome };
}

/**
 * Returns the loss of a message to the client from a server that had already applied the call.
 * @param {Moment} at
 * @param {Request} call
 */
function lostReplyOf(at, { input, end }) {
  const { value } = input.content.operation.Append;
  const losses = between(at.all('lose'), input, end).filter(({ peer }) => peer === input.node);

  // The appended values end with spaces, so a leading one keeps "1 " from matching "11 ".
  return losses.find((loss) => {
    const applied = at.after(loss).view.values.x ?? '';
    return ` ${applied}`.includes(` ${value}`);
  });
}
