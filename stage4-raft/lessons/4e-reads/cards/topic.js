// Part 4e: a leader that serves reads locally for as long as its lease lasts.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { nanosecondsPerSecond } from '../../../../viewer/page/text/format.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { raft } from '../../4a-election/cards/raft.js';

/** In the tour, a follower's promise not to vote lasts one election timeout. */
const promiseSeconds = 60;

/** The lease is shorter, because the leader's clock may be slow while a follower's is fast. */
const maxDrift = 0.01;
const leaseSeconds = (promiseSeconds * (1 - maxDrift)) / (1 + maxDrift);

/** @type {Topic} */
export const topic = {
  ...raft,

  tour: {
    words: {
      Read: () => 'a client reads',
      ReadAt: ({ index }) => `answers at index ${index}`,
      NoRead: () => 'rejects the read',
      HeartbeatTimeout: () => 'heartbeat timer',
    },
    cards: {
      node: (at) => [row('', leaseChip(at)), row('commit index', chip(at.view.commit_index))],
    },
  },
};

/**
 * Shows a leader's lease or a follower's promise. With three servers, one reply makes a majority.
 * @param {Moment} at
 */
function leaseChip(at) {
  const last = at.own('deliver AppendReply', 'deliver AppendEntries').at(-1);
  if (!last) return chip('no lease', 'large vacant');

  const now = at.event.at / nanosecondsPerSecond;
  if (last.name === 'AppendEntries') {
    const promised = last.at / nanosecondsPerSecond;
    return countdownChip('promise', promised + promiseSeconds - now, 'busy');
  }

  // The lease counts from when the leader sent the request, which is a duration such as "61.5s".
  const asked = Number.parseFloat(last.content.round.begun);
  return countdownChip('lease', asked + leaseSeconds - now, 'good');
}

/**
 * @param {string} noun
 * @param {number} secondsLeft
 * @param {'good' | 'busy'} tone
 */
function countdownChip(noun, secondsLeft, tone) {
  const rounded = Math.round(secondsLeft);
  if (rounded <= 0) return chip(`${noun} expired`, 'large bad');
  return chip(`${noun}: ${rounded} s left`, `large ${tone}`);
}
