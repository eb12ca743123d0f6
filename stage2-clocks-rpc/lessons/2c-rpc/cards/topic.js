// Part 2c: calls, their retries, and how often the server executes each one.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { unlessFieldsDiffer } from '../../../../viewer/page/topics/moment.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import {
  recentRequests,
  requestsAt,
  responseChip,
  sortedByActivity,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { chip, latest, row } from '../../../../viewer/page/topics/rows.js';
import { present, range, unique } from '../../../../viewer/page/util/lists.js';
import { task } from './task.js';

const maxShownCalls = 3;
const maxAttemptChips = 8;

/** @type {Topic} */
export const topic = {
  timer: { name: 'RetryTimeout', legend: 'time until the client retries' },
  words: {
    Call: ({ body }) => `make the call ${quoted(body)}`,
    Request: ({ sequence, body }) => `request #${sequence}: run ${quoted(body)}`,
    Execute: ({ body }) => `handler starts ${quoted(body)}`,
    Executed: ({ result }) => `handler returns ${quoted(result)}`,
    Reply: ({ sequence, result }) => `reply #${sequence}: ${quoted(result)}`,
    RetryTimeout: ({ sequence }) => `no reply: retry #${sequence}`,
    Returned: ({ result }) => `call returns ${quoted(result)}`,
  },

  nounOf: (end) => (isServer(end) ? 'server' : 'client'),
  cards: {
    node: (at) => (at.noun === 'server' ? executionRows(at) : callRows(at, titleWithTag)),
    covers: ['outputs', 'open', 'executing'],
  },

  sandbox: task,

  tour: {
    hidesRoles: true,
    cards: { node: (at) => (at.noun === 'server' ? serverRowsInTour(at) : callRows(at, titleOf)) },
  },
};

/**
 * A server that has executed nothing is still the one to which the callers send.
 * @param {Moment} end
 */
function isServer(end) {
  const sends = end.all('send').filter(({ cause }) => cause?.name === 'Call');
  return end.own('emit Execute').length > 0 || sends.some(({ peer }) => peer === end.id);
}

/** @param {Moment} at */
function callsAt(at) {
  const responses = ['emit Returned', 'emit NotExecuted', 'emit Unknown'];
  return requestsAt(at, { inputs: ['input Call'], responses, idOf: ({ tag }) => tag });
}

/**
 * Pairs each start of the server's handler with its return, or with a crash.
 * @param {Moment} at
 */
function executionsAt(at) {
  const starts = at.own('emit Execute');
  const ends = at.own('input Executed', 'crash');

  return starts.map((start) => {
    const end = between(ends, start).find(
      ({ kind, content }) => kind === 'crash' || content.ticket === start.content.ticket,
    );
    return { input: start, end };
  });
}

/** @param {Request} call */
function titleOf({ input }) {
  return quoted(input.content.body);
}

/**
 * Reports refer to a call by its tag.
 * @param {Request} call
 */
function titleWithTag({ input: { content } }) {
  const name = `call ${content.tag}`;
  return content.body === name ? name : `${name}, ${quoted(content.body)}`;
}

/**
 * @param {Moment} at
 * @param {(call: Request) => string} title
 */
function callRows(at, title) {
  const calls = recentRequests(at, callsAt(at), maxShownCalls);
  if (calls.length === 0) return [row('', chip('no calls', 'vacant'))];

  return calls.flatMap((call) => {
    const { end } = call;
    const state =
      end?.name === 'Returned'
        ? responseChip(at, end, `returned ${quoted(end.content.result)}`)
        : unsuccessfulChip(call);
    return [row(title(call), state), unlessFieldsDiffer(() => attemptsRow(at, call))];
  });
}

/**
 * @param {Moment} at
 * @param {Request} call
 */
function attemptsRow(at, { input, end }) {
  const requests = between(at.own('send Request'), input, end);
  const count = requests.filter(({ content }) => content.body === input.content.body).length;
  if (count === 0) return null;

  const chips =
    count > maxAttemptChips ? [chip(count)] : range(count).map((index) => chip(index + 1));
  return row('attempts', ...chips);
}

/**
 * Counts how often the handler has started on each of the latest bodies.
 * @param {Moment} at
 * @param {{showsResults?: boolean}} options
 */
function executionRows(at, { showsResults = true } = {}) {
  const executions = executionsAt(at);
  if (executions.length === 0) return [row('executions', chip(0, 'large'))];

  // A body takes the place of its latest execution.
  const newestFirst = executions.map(({ input }) => input.content.body).reverse();
  const bodies = unique(newestFirst).reverse();
  const relevant = relevantBodies(at);

  return latest(bodies, maxShownCalls, (body) => relevant.includes(body)).map((body) => {
    const own = executions.filter(({ input }) => input.content.body === body);
    const { end } = own[own.length - 1];

    // Different calls may have the same body.
    const callCount = at.all('input Call').filter(({ content }) => content.body === body).length;
    const isTooOften = callCount > 0 && own.length > callCount;
    return row(
      `executions of ${quoted(body)}`,
      chip(own.length, isTooOften ? 'large bad' : 'large'),
      own.some((each) => !each.end) && chip('running', 'busy'),
      showsResults && end?.kind === 'input' && chip(`answered ${quoted(end.content.result)}`),
    );
  });
}

/**
 * Returns the call that the explanation of a failure begins with, or else the last one to end.
 * @param {Moment} at
 */
function followedCall(at) {
  const calls = at.ofEachNode().flatMap(callsAt);
  const cited = calls.find(({ input }) => at.cited.includes(input));
  return cited ?? sortedByActivity(calls.filter(({ end }) => end)).at(-1);
}

/**
 * Returns the bodies of the latest executions that a verdict quotes, and of the followed call. They
 * all fit on a card.
 * @param {Moment} at
 */
function relevantBodies(at) {
  const executions = at.ofEachNode().flatMap(executionsAt);
  const citedExecutions = executions.filter(({ input, end }) =>
    at.cited.quotes([input.content, end?.content]),
  );

  const requests = present([...citedExecutions, followedCall(at)]);
  return requests.slice(-maxShownCalls).map(({ input }) => input.content.body);
}

/** @param {Moment} at */
function serverRowsInTour(at) {
  const sequences = at.own('deliver Request').map(({ content }) => content.sequence);
  const executed = at.own('input Executed').at(0);
  const losses = at.own('lose Reply');

  return [
    ...executionRows(at, { showsResults: false }),
    row('duplicates recognized', chip(sequences.length - unique(sequences).length)),
    executed && row('saved result', chip(quoted(executed.content.result), 'good')),
    losses.length > 0 && row('replies lost', ...losses.map(() => chip('✕', 'bad'))),
  ];
}
