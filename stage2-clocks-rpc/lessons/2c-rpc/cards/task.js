// The task of 2c's sandbox: lose a reply, and see that the retry doesn't run the call again.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Task} from '../../../../viewer/page/topics/tasks.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { dropsOf, sendOf } from '../../../../viewer/page/topics/tasks.js';

/**
 * @typedef {object} Evidence
 * @property {RunEvent} call
 * @property {RunEvent} answer the handler's return
 * @property {RunEvent | undefined} end the client's output for the call
 * @property {RunEvent} drop
 */

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    { text: 'Make a call, and let the server’s handler return.', find: answeredCalls },
    {
      text: 'Drop the reply.',
      find: droppedReplies,
      missed: (_, { end }) => end && 'The call has ended before you dropped its reply.',
    },
    {
      text: 'Wait for the client’s retry, and let the call return.',
      find: (at, evidence) => (hasReturnedAfterRetry(at, evidence) ? [{}] : []),
      missed: (_, { end }) => end && 'The call has ended without a retry that got its result.',
    },
  ],
  outcome,
  lesson:
    'The client can’t tell a lost reply from a lost request, so it must retry. The server ' +
    'recognizes the retry and repeats its saved result, which makes the call at-most-once.',
};

/**
 * Every call of the sandbox has a body of its own.
 * @param {Moment} at
 * @param {RunEvent} call
 */
function executionsOf(at, call) {
  return at.all('emit Execute').filter(({ content }) => content.body === call.content.body);
}

/** @param {Moment} at */
function answeredCalls(at) {
  const ends = at.all('emit Returned', 'emit NotExecuted', 'emit Unknown');

  return at.all('input Call').flatMap((call) => {
    const [execution] = executionsOf(at, call);
    if (!execution) return [];

    const answer = between(at.all('input Executed'), execution).find(
      ({ content }) => content.ticket === execution.content.ticket,
    );
    const end = ends.find(({ content }) => content.tag === call.content.tag);
    return answer ? [{ call, answer, end }] : [];
  });
}

/**
 * Whatever a solution calls its reply, that message has to contain the handler's result.
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function droppedReplies(at, { answer, end }) {
  const drop = between(dropsOf(at), answer, end).find(
    (each) => each.node === answer.node && sendOf(at, each).source.includes(answer.content.result),
  );
  return drop ? [{ drop }] : [];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function hasReturnedAfterRetry(at, { answer, end }) {
  if (end?.name !== 'Returned') return false;

  const requests = between(at.of(answer.node).own('deliver'), answer, end);
  return requests.some((request) => sendOf(at, request).cause?.kind === 'fire');
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { call }) {
  const count = executionsOf(at, call).length;
  return (
    `${quoted(call.content.body)} returned although its reply was lost, and the server executed ` +
    `it ${count === 1 ? 'only once' : `${count} times`}.`
  );
}
