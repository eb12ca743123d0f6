// Part 4b: Raft's log replication.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { abbreviated } from '../../../../viewer/page/drawings/box_labels.js';
import { electionRows, raft, voteRow } from '../../4a-election/cards/raft.js';
import { proposalRows, replicationRows } from './log_rows.js';
import { task } from './task.js';

/** @type {Topic} */
export const topic = {
  ...raft,

  cards: {
    node: serverRows,
    board: (at) => replicationRows(at),
    covers: ['voted_for', 'outputs'],
  },

  sandbox: task,

  tour: {
    words: {
      AppendEntries: entryWordsInTour,
      Committed: ({ command }) => `applies ${abbreviated(command)}`,
    },
    drawsFields: true,
    cards: { node: () => [], board: (at) => replicationRows(at, obstacleInTour) },
  },
};

/** @param {Moment} at */
function serverRows(at) {
  const voteRows = at.view.role === 'candidate' ? electionRows(at) : [voteRow(at)];
  return [...voteRows, ...proposalRows(at)];
}

/**
 * A leader commits an entry of its own term as soon as it learns that a majority has it.
 * @param {{term: number}} entry
 * @param {Moment} leader
 */
function obstacleInTour({ term }, leader) {
  return term === leader.view.term ? 'awaiting replies' : 'not committed';
}

/** @param {{entries: {command: string}[]}} message */
function entryWordsInTour({ entries }) {
  const commands = entries.map(({ command }) => abbreviated(command));
  return commands.length > 0 ? `store ${commands.join(', ')}` : 'heartbeat';
}
