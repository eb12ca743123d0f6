// The task of 4c's sandbox: crash all servers, and see them recover what they had committed.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Task} from '../../../../viewer/page/topics/tasks.js' */
import { countOf, listOf, quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { viewAsOf } from '../../../../viewer/page/topics/tasks.js';
import { unique } from '../../../../viewer/page/util/lists.js';

/**
 * @typedef {object} Evidence
 * @property {RunEvent} commit the first one
 * @property {RunEvent} blackout the crash of the last server that was up
 * @property {string[]} commands those that had been committed by then
 * @property {RunEvent} recovery the commit with which a server has repeated all of them
 */

const maxListedCommands = 3;

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Propose a command or two at the leader, and wait for a commit.',
      find: (at) =>
        commitsIn(at)
          .slice(0, 1)
          .map((commit) => ({ commit })),
    },
    { text: 'Crash all five servers.', find: blackouts },
    {
      text: 'Restart at least three, and wait until the commands are committed again.',
      find: recoveries,
    },
  ],
  outcome,
  lesson:
    'A server’s disk has its term, its vote and its log, but not its commit index. The servers ' +
    'learn again what is committed once a new leader has committed an entry of its own term.',
};

/**
 * Leaves out the empty entries with which leaders begin their terms.
 * @param {Moment} at
 */
function commitsIn(at) {
  return at.all('emit Committed').filter(({ content }) => content.command !== '');
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function blackouts(at, { commit }) {
  /** @param {RunEvent} crash */
  const areAllDown = (crash) => at.nodes.every((id) => at.after(crash).of(id).isDown);

  return between(at.all('crash'), commit)
    .filter(areAllDown)
    .map((blackout) => {
      const commands = unique(commitsIn(at.after(blackout)).map(({ content }) => content.command));
      return { blackout, commands };
    });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function recoveries(at, { blackout, commands }) {
  const missing = new Map(at.nodes.map((id) => [id, new Set(commands)]));

  for (const commit of between(commitsIn(at), blackout)) {
    const own = missing.get(commit.node);
    own?.delete(commit.content.command);
    if (own?.size === 0) return [{ recovery: commit }];
  }
  return [];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { commands, recovery }) {
  const what =
    commands.length > maxListedCommands
      ? countOf(commands.length, 'command')
      : listOf(commands.map(quoted));
  const { term } = viewAsOf(at.of(recovery.node), recovery);
  return (
    'All servers were down at once, yet no committed command was lost. After its restart, ' +
    `${at.tag(recovery.node)} committed ${what} again in term ${term}.`
  );
}
