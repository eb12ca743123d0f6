// The task of 4b's sandbox: pile up entries on an isolated leader, and see them overwritten.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Isolation, Task} from '../../../../viewer/page/topics/tasks.js' */
import { listOf, quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { isDuring, isolationsOf } from '../../../../viewer/page/topics/tasks.js';

/**
 * @typedef {object} Evidence
 * @property {Isolation} isolation
 * @property {RunEvent[]} stranded the proposals that the isolated leader has appended
 * @property {RunEvent} winner a proposal that a newer leader has committed
 * @property {RunEvent} repair the delivery that has removed entries from the old leader's log
 */

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    { text: 'Isolate the leader, and have it propose a command or two.', find: strandedProposals },
    {
      text: 'Once the others have elected a new leader, propose a command there, and let it commit.',
      find: winningProposals,
      missed: (at, { isolation: { node, end } }) =>
        end && `${at.tag(node)} was back in contact before a new leader had committed a command.`,
    },
    { text: 'Heal the network, and watch the old leader’s log.', find: repairs },
  ],
  outcome,
  lesson:
    'An isolated leader can append entries, but can’t commit them without a majority. Since no ' +
    'client was told that they succeeded, the new leader may safely overwrite them.',
};

/**
 * Whether the server's log has the proposed command after this handler.
 * @param {RunEvent} handler
 * @param {RunEvent} proposal
 */
function hasCommand({ state }, proposal) {
  /** @type {{command: string}[]} */
  const log = state?.log ?? [];
  return log.some(({ command }) => command === proposal.content.command);
}

/**
 * Returns the proposals that any leader has appended during the isolation.
 * @param {Moment} at
 * @param {Isolation} isolation
 */
function appendedDuring(at, isolation) {
  return at
    .all('input Propose')
    .filter((each) => isDuring(each, isolation) && hasCommand(each, each));
}

/** @param {Moment} at */
function strandedProposals(at) {
  return isolationsOf(at).flatMap((isolation) => {
    const stranded = appendedDuring(at, isolation).filter(({ node }) => node === isolation.node);
    return stranded.length > 0 ? [{ isolation, stranded }] : [];
  });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function winningProposals(at, { isolation, stranded }) {
  const commits = at.all('emit Committed').filter((each) => isDuring(each, isolation));
  const committed = commits.map(({ content }) => content.command);

  const winner = appendedDuring(at, isolation).find(
    ({ state, content }) =>
      state.term > stranded[0].state.term && committed.includes(content.command),
  );
  return winner ? [{ winner }] : [];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function repairs(at, { isolation: { node, reconnection }, stranded }) {
  if (!reconnection) return [];

  const repair = between(at.of(node).own('deliver'), reconnection).find(
    (delivery) => delivery.state && !hasCommand(delivery, stranded[0]),
  );
  return repair ? [{ repair }] : [];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { stranded, winner, repair }) {
  const lost = stranded.filter((proposal) => !hasCommand(repair, proposal));
  const commands = listOf(lost.map(({ content }) => quoted(content.command)));
  return (
    `The new leader, ${at.tag(winner.node)}, committed ${quoted(winner.content.command)}. Then ` +
    `${at.tag(repair.peer)} overwrote ${commands} in the log of the old leader, ${at.tag(repair.node)}.`
  );
}
