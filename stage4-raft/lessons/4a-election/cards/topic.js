// Part 4a: Raft's leader election.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { electionRows, raft } from './raft.js';

/** @type {Topic} */
export const topic = {
  timer: raft.timer,
  words: { ...raft.words, AppendEntries: ({ term }) => `heartbeat, term ${term}` },

  cards: {
    node: (at) => [...electionRows(at), timerRow(at)],
    covers: ['voted_for', 'log', 'first', 'commit_index'],
  },
  tour: { cards: { node: electionRows } },
};

/**
 * Points out a server that has no timer, since nothing would ever make it act. A game doesn't
 * record timers as events, so there we say nothing.
 * @param {Moment} at
 */
function timerRow(at) {
  const changes = at.own('set_timer', 'cancel_timer', 'fire', 'crash');
  if (!changes.some(({ kind }) => kind === 'set_timer') || at.isDown) return null;

  const running = new Set();
  for (const { kind, name, content } of changes) {
    const timer = `${name} ${Object.values(content)}`;
    if (kind === 'crash') {
      running.clear();
    } else if (kind === 'set_timer') {
      running.add(timer);
    } else {
      running.delete(timer);
    }
  }
  return running.size === 0 ? row('', chip('no timer is running', 'bad')) : null;
}
