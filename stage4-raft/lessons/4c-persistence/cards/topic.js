// Part 4c: what a Raft server must have on its disk to survive a crash.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { aboutField, chip, row } from '../../../../viewer/page/topics/rows.js';
import { raft, tallyRows, voteChip } from '../../4a-election/cards/raft.js';
import { proposalRows, replicationRows } from '../../4b-replication/cards/log_rows.js';
import { task } from './task.js';

/** @type {Topic} */
export const topic = {
  ...raft,

  cards: {
    node: (at) => [...memoryRows(at), ...proposalRows(at)],
    disk: (at) => (knowsDisk(at) ? diskRows(at) : null),
    board: (at) => replicationRows(at),
    covers: ['voted_for', 'outputs'],
  },

  sandbox: task,

  tour: { cards: { node: memoryRows, disk: diskRows } },
};

/** @param {Moment} at */
function memoryRows(at) {
  const vote = aboutField('voted_for', row('memory', voteChip(at, at.view.voted_for)));
  return [...(tallyRows(at) ?? []), vote];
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
