// Part 4c: what a Raft server must have on its disk to survive a crash.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf, listOf, quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { unique } from '../../../../viewer/page/util/lists.js';
import { raft, tallyRows, voteChip } from '../../4a-election/cards/raft.js';
import {
  historyOfCitedCommands,
  proposalRows,
  replicationRows,
} from '../../4b-replication/cards/log_rows.js';

const maxListedCommands = 3;

/** @type {Topic} */
export const topic = {
  ...raft,

  cards: {
    node: (at) => [...memoryRows(at), ...proposalRows(at)],
    disk: (at) => (knowsDisk(at) ? diskRows(at) : null),
    board: (at) => replicationRows(at),
    covers: ['voted_for', 'outputs'],
  },
  evidence: historyOfCitedCommands,

  sandbox: {
    steps: [
      'Propose a few commands at the leader, and let them commit.',
      'Crash all five servers.',
      'Restart them, and wait until the commands are committed again.',
    ],
    progress,
    lesson:
      'A server’s disk has its term, its vote and its log, but not its commit index. The servers ' +
      'learn again what is committed once a new leader has committed an entry of its own term.',
  },

  tour: { cards: { node: memoryRows, disk: diskRows } },
};

/** @param {Moment} at */
function memoryRows(at) {
  return [...(tallyRows(at) ?? []), row('memory', voteChip(at, at.view.voted_for))];
}

/**
 * We can tell what a disk has only if the solution uses our record, and the disk has had no fault.
 * @param {Moment} at
 */
function knowsDisk(at) {
  return at.own('persist TermAndVote').length > 0 && at.own('disk').length === 0;
}

/** @param {Moment} at */
function diskRows(at) {
  const writes = at.own('persist TermAndVote');
  const newest = writes.at(-1);
  if (newest && at.fateOf(newest) === 'in flight') {
    return [row('disk', chip('still writing…', 'busy'))];
  }

  const durable = writes.findLast((write) => at.fateOf(write) === 'durable');
  return [row('disk', voteChip(at, durable?.content.voted_for, 'good'))];
}

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  const commits = at.all('emit Committed').filter(({ content }) => content.command !== '');
  if (commits.length === 0) return { doneCount: 0 };

  /** @param {RunEvent} crash */
  const areAllDown = (crash) => at.nodes.every((id) => at.after(crash).of(id).isDown);
  const blackout = between(at.all('crash'), commits[0]).find(areAllDown);
  if (!blackout) return { doneCount: 1 };

  const earlierCommits = commits.filter(({ index }) => index < blackout.index);
  const before = unique(earlierCommits.map(({ content }) => content.command));
  const again = between(commits, blackout).find(({ content }) => content.command === before.at(-1));
  if (!again) return { doneCount: 2 };

  const commands =
    before.length > maxListedCommands
      ? countOf(before.length, 'command')
      : listOf(before.map(quoted));
  const outcome =
    `All servers were down at once, yet nothing was lost. They recovered their logs from disk, and ` +
    `${at.tag(again.node)} committed ${commands} again in term ${at.after(again).view.term}.`;
  return { doneCount: 3, outcome };
}
