// The task of 4d's sandbox: make the client retry an append, first at its leader and then at another.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Task} from '../../../../viewer/page/topics/tasks.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { dropsOf, sendOf, viewAsOf } from '../../../../viewer/page/topics/tasks.js';

/**
 * An append whose reply the player has dropped.
 * @typedef {object} Append
 * @property {RunEvent} call
 * @property {RunEvent} reply its send
 * @property {RunEvent | undefined} end the client's output for the call, or its crash
 */

/** @typedef {{first: Append, second: Append, response: RunEvent}} Evidence */

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Have the client append to x, and drop the leader’s reply.',
      find: (at) => unansweredAppends(at).map((first) => ({ first })),
    },
    {
      text: 'Wait until the client has retried, and its call has returned.',
      find: (at, { first }) => (responseToRetry(at, first) ? [{}] : []),
      missed: (_, { first }) =>
        first.end && 'The call has ended without a retry that got its result.',
    },
    {
      text: 'Do it again, but crash the leader before the retry arrives.',
      find: failovers,
    },
  ],
  outcome,
  lesson:
    'Every server records each client’s calls as it applies the log. A retry is therefore ' +
    'recognized even after the leader has crashed, and simply gets the old result.',
};

/**
 * @param {Moment} at
 * @returns {Append[]}
 */
function unansweredAppends(at) {
  const drops = dropsOf(at);

  return at.all('input Call').flatMap((call) => {
    const ends = at.of(call.node).own('emit Done', 'emit Failed', 'emit Unknown', 'crash');
    const end = between(ends, call).find(
      ({ kind, content }) => kind === 'crash' || content.number === call.content.number,
    );

    const toClient = between(drops, call, end).filter(({ peer }) => peer === call.node);
    const replies = toClient
      .map((drop) => sendOf(at, drop))
      .filter((send) => isReply(at, send, call));
    return replies.map((reply) => ({ call, reply, end }));
  });
}

/**
 * Whether a message to the client comes from a leader that has applied the call.
 * @param {Moment} at
 * @param {RunEvent} send
 * @param {RunEvent} call
 */
function isReply(at, send, call) {
  const { log, values } = viewAsOf(at.of(send.node), send);

  // The appended values end with spaces, so a leading one keeps "1 " from matching "11 ".
  const isApplied = ` ${values.x ?? ''}`.includes(` ${call.content.operation.Append.value}`);
  return isApplied && log.role === 'leader';
}

/**
 * Returns the send of the message that has completed the call, if it has followed a retry.
 * @param {Moment} at
 * @param {Append} append
 */
function responseToRetry(at, { call, reply, end }) {
  if (end?.name !== 'Done' || end.cause?.kind !== 'deliver') return undefined;

  const response = sendOf(at, end.cause);
  const requests = between(at.of(response.node).own('deliver'), reply, response);
  return requests.some(({ peer }) => peer === call.node) ? response : undefined;
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function failovers(at, { first }) {
  const later = unansweredAppends(at).filter(({ call }) => call.index > first.call.index);

  return later.flatMap((second) => {
    const { call, reply, end } = second;
    const next = between(at.all('crash', 'deliver'), reply, end).find(({ kind, node, peer }) =>
      kind === 'crash' ? node === reply.node : peer === call.node,
    );
    const response = responseToRetry(at, second);
    return next?.kind === 'crash' && response ? [{ second, response }] : [];
  });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { second: { call, reply }, response }) {
  const appended = quoted(call.content.operation.Append.value);
  const { values } = viewAsOf(at.of(response.node), response);
  return (
    `The reply for appending ${appended} was lost and ${at.tag(reply.node)} crashed. ` +
    `${at.tag(response.node)} then answered the retry, with x at ${quoted(values.x)}: no append ` +
    'took effect twice.'
  );
}
