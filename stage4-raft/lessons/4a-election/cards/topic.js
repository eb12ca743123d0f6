// Part 4a: Raft's leader election.

/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { electionRows, raft } from './raft.js';
import { task } from './task.js';

/** @type {Topic} */
export const topic = {
  timer: raft.timer,
  words: { ...raft.words, AppendEntries: ({ term }) => `heartbeat, term ${term}` },

  cards: {
    node: electionRows,
    covers: ['voted_for', 'log', 'first', 'commit_index'],
  },
  sandbox: task,
  tour: { cards: { node: electionRows } },
};
