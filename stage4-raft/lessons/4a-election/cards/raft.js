// What all topics about Raft share: its words, its election timer, and the rows about votes.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Look} from '../../../../viewer/page/topics/rows.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { unlessFieldsDiffer } from '../../../../viewer/page/topics/moment.js';
import { aboutField, chip, row, tally } from '../../../../viewer/page/topics/rows.js';
import { unique } from '../../../../viewer/page/util/lists.js';

/** @type {Topic} */
export const raft = {
  timer: { name: 'ElectionTimeout', legend: 'election timer' },
  words: {
    ElectionTimeout: () => 'election timeout',
    RequestVote: ({ term }) => `vote for me in term ${term}?`,
    VoteReply: ({ term, granted }) =>
      `${granted ? 'you have my vote' : 'no vote for you'} in term ${term}`,
    AppendEntries: appendEntriesWords,
    AppendReply: ({ term, success }) => (success ? 'accepted' : `rejected; my term is ${term}`),
    Propose: ({ command }) => `propose ${quoted(command)}`,
    NotLeader: () => 'not the leader',
    Committed: committedWords,
  },
};

/** @param {{index: number, command: string}} output */
function committedWords({ index, command }) {
  if (command === '') return `entry ${index} is committed`;
  return `entry ${index}, ${quoted(command)}, is committed`;
}

/** @param {{term: number, prev_log_index: number, entries: unknown[]}} message */
function appendEntriesWords({ term, prev_log_index: previous, entries: { length } }) {
  if (length === 0) return `heartbeat, term ${term}`;
  if (length === 1) return `store entry ${previous + 1}`;
  return `store entries ${previous + 1}–${previous + length}`;
}

/**
 * Shows whom a server has voted for, if anyone.
 * @param {Moment} at
 * @param {number | null | undefined} votedFor
 * @param {Look} look
 */
export function voteChip(at, votedFor, look = '') {
  return votedFor ? chip(`voted for ${at.tag(votedFor)}`, look) : chip('no vote', 'vacant');
}

/**
 * Shows the server's own vote, or returns null if a puzzle hides it.
 * @param {Moment} at
 */
export function voteRow(at) {
  if (!('voted_for' in at.view)) return null;
  return aboutField('voted_for', row('', voteChip(at, at.view.voted_for)));
}

/**
 * Shows a candidate's or leader's votes if we know them, and otherwise the server's own vote.
 * @param {Moment} at
 */
export function electionRows(at) {
  const hasVotedForItself = Number(at.view.voted_for) === at.id;
  const votes = hasVotedForItself ? tallyRows(at) : null;
  return votes ?? [voteRow(at)];
}

/**
 * Returns the votes that a candidate or leader has counted, or else those that it has been granted.
 * @param {Moment} at
 */
export function tallyRows(at) {
  return unlessFieldsDiffer(() => {
    if (at.view.role === 'follower') return null;

    const voters = at.members ? countedVoters(at) : grantingVoters(at);
    if (!voters) return null;

    const tags = voters.map((id) => at.tag(id));
    const size = at.nodes.length;
    return [row(`${tags.length} of ${size} votes`), row('', ...tally(tags, size))];
  });
}

/**
 * A solution may count wrongly, so we show its own set of voters, provided that we can find it.
 * @param {Moment} at
 */
function countedVoters({ members, nodes }) {
  const votes = members.votes_;
  if (!Array.isArray(votes) || votes.length === 0 || votes.length > nodes.length) return null;

  const voters = votes.map(Number);
  return votes.every((id) => typeof id !== 'boolean' && nodes.includes(Number(id))) ? voters : null;
}

/**
 * Without the server's variables, we go by the replies that it has handled. We know them only if the
 * run includes its election, and if the solution uses our messages.
 * @param {Moment} at
 */
function grantingVoters(at) {
  const { role, term } = at.view;
  const hasAsked = at.own('send RequestVote').some(({ content }) => content.term === term);
  const replies = at.own('deliver VoteReply').filter(({ state }) => state !== undefined);
  if (!hasAsked || (role === 'leader' && replies.length === 0)) return null;

  const granted = replies.filter(({ content }) => content.granted && content.term === term);
  return unique([at.id, ...granted.map(({ peer }) => peer)]);
}
