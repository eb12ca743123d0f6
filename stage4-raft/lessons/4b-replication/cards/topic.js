// Part 4b: Raft's log replication.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
import { abbreviated } from '../../../../viewer/page/drawings/box_labels.js';
import { listOf, quoted } from '../../../../viewer/page/text/format.js';
import { bestOf, between } from '../../../../viewer/page/topics/progress.js';
import { electionRows, raft, voteRow } from '../../4a-election/cards/raft.js';
import {
  commandsOf,
  historyOfCitedCommands,
  overwrittenProposals,
  proposalRows,
  replicationRows,
} from './log_rows.js';

/** @type {Topic} */
export const topic = {
  ...raft,

  cards: {
    node: serverRows,
    board: (at) => replicationRows(at),
    covers: ['voted_for', 'outputs'],
  },
  evidence: historyOfCitedCommands,

  sandbox: {
    steps: [
      'Isolate the leader, and have it propose a few commands.',
      'Once the others have elected a new leader, propose a command there, and let it commit.',
      'Heal the network, and watch the old leader’s log.',
    ],
    progress: (at) => bestOf(at.all('note isolate').map((each) => progressAfter(at, each))),
    lesson:
      'An isolated leader can append entries, but can’t commit them without a majority. Since no ' +
      'client was told that they succeeded, the new leader may safely overwrite them.',
  },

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

/**
 * @param {Moment} at
 * @param {RunEvent} isolation
 * @returns {Progress}
 */
function progressAfter(at, isolation) {
  const oldLeader = at.of(isolation.node);
  const proposals = between(oldLeader.own('input Propose'), isolation);
  const appended = proposals.filter((each) =>
    commandsOf(at.after(each)).some(({ command }) => command === each.content.command),
  );
  if (appended.length === 0) return { doneCount: 0 };

  const allProposals = between(at.all('input Propose'), isolation);
  const rivals = allProposals.filter(({ node }) => node !== oldLeader.id);
  const commits = at.all('emit Committed').map(({ content }) => content.command);
  const winner = rivals.find(({ content }) => commits.includes(content.command));
  if (!winner) return { doneCount: 1 };

  const overwritten = between(overwrittenProposals(oldLeader), isolation);
  if (overwritten.length === 0) return { doneCount: 2 };

  const lost = listOf(overwritten.map(({ content }) => quoted(content.command)));
  const outcome =
    `The new leader, ${at.tag(winner.node)}, committed ${quoted(winner.content.command)} and ` +
    `overwrote ${lost} in the log of the old leader, ${at.tag(oldLeader.id)}.`;
  return { doneCount: 3, outcome };
}
