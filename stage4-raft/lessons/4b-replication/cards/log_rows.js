// The rows about replicated logs, which the topics of 4b and 4c share.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
import { listOf } from '../../../../viewer/page/text/format.js';
import { chip, row, tally } from '../../../../viewer/page/topics/rows.js';

/** @typedef {{index: number, term: number, command: string}} Entry */

const maxOverwritten = 8;
const maxEntriesOfOnlyLeader = 2;

/**
 * Returns the entries of a server's log that have a command.
 * @param {Moment} at
 * @returns {Entry[]}
 */
export function commandsOf({ view }) {
  /** @type {Omit<Entry, 'index'>[]} */
  const log = view?.log ?? [];
  const entries = log.map((entry, position) => ({ ...entry, index: (view.first ?? 1) + position }));
  return entries.filter(({ command }) => command !== '');
}

/**
 * Returns the latest proposals that the server has appended as the leader, but no longer has.
 * @param {Moment} at
 */
export function overwrittenProposals(at) {
  /** @param {Moment} moment */
  const commandsAt = (moment) => commandsOf(moment).map(({ command }) => command);
  const current = commandsAt(at);
  const rejected = at.own('emit NotLeader').map(({ cause }) => cause?.index);

  const accepted = at.own('input Propose').filter(({ index }) => !rejected.includes(index));
  const gone = accepted.filter(({ content }) => !current.includes(content.command));

  // A solution may also ignore a proposal without rejecting it.
  const recent = gone.slice(-maxOverwritten);
  return recent.filter((each) => commandsAt(at.after(each)).includes(each.content.command));
}

/**
 * Shows what has become of proposals that aren't in the server's log.
 * @param {Moment} at
 */
export function proposalRows(at) {
  const overwritten = overwrittenProposals(at).map(({ content }) =>
    chip(at.boxLabel(content.command), 'bad'),
  );

  // A rejection is worth showing until the server gets another proposal or becomes the leader.
  const proposal = at.own('input Propose').at(-1);
  const rejection = at.own('emit NotLeader').at(-1);
  const isRejected =
    proposal && rejection?.cause?.index === proposal.index && at.view.role !== 'leader';

  const rows = overwritten.length > 0 ? [row('overwritten', ...overwritten)] : [];
  if (isRejected) {
    const label = at.boxLabel(proposal.content.command);
    rows.push(row('', chip(`rejected ${label}: not the leader`, 'vacant')));
  }
  return rows;
}

/**
 * Shows how far some commands have come: those that a verdict quotes, or else the leaders' latest.
 * @param {Moment} at
 * @param {(entry: Entry, leader: Moment) => string} obstacleOf says why an entry that a majority
 *   has is not committed
 */
export function replicationRows(at, obstacleOf = () => 'not committed') {
  const servers = at.ofEachNode();
  const leaders = servers.filter(({ view, isDown }) => view?.role === 'leader' && !isDown);

  /** @param {Moment} server */
  const entriesOf = (server) => commandsOf(server).map((entry) => ({ entry, server }));
  const cited = servers.flatMap(entriesOf).filter(({ entry }) => at.cited.quotes(entry.command));
  const countPerLeader = leaders.length > 1 ? 1 : maxEntriesOfOnlyLeader;
  const latest = leaders.flatMap((leader) => entriesOf(leader).slice(-countPerLeader));

  const wanted = cited.length > 0 ? cited : latest;
  const distinct = new Map(wanted.map((each) => [JSON.stringify(each.entry), each]));
  return [...distinct.values()].map(({ entry, server }) =>
    entryRow(at, entry, obstacleOf(entry, server)),
  );
}

/**
 * @param {Moment} at
 * @param {Entry} entry
 * @param {string} obstacle
 */
function entryRow(at, entry, obstacle) {
  const servers = at.ofEachNode();
  const holders = servers.filter(({ view }) => hasEntry(view, entry));

  // We can't tell whether the disk of a server that is down has what its memory had.
  const tags = holders.filter(({ isDown }) => !isDown).map(({ id }) => at.tag(id));
  const crashed = holders.filter(({ isDown }) => isDown).map(({ id }) => at.tag(id));
  const doubt = crashed.length > 0 && chip(`${listOf(crashed)} had it before crashing`, 'vacant');

  const status = statusChip(at, entry, holders, obstacle);
  return row(`${at.boxLabel(entry.command)} is on`, ...tally(tags, servers.length), doubt, status);
}

/**
 * Says whether an entry is committed. If it is, but on too few servers, either the commit was
 * premature or some server has lost the entry since.
 * @param {Moment} at
 * @param {Entry} entry
 * @param {Moment[]} holders
 * @param {string} obstacle
 */
function statusChip(at, entry, holders, obstacle) {
  const majority = Math.floor(at.nodes.length / 2) + 1;
  const hasMajority = holders.length >= majority;

  const committer = holders.find(({ view }) => view.commit_index >= entry.index);
  if (!committer) return chip(hasMajority ? obstacle : 'no majority', 'vacant');
  if (hasMajority) return chip('committed', 'good');

  const losers = at.ofEachNode().filter((server) => hasLostEntry(server, entry));
  if (holders.length + losers.length < majority) {
    return chip(`no majority, yet ${at.tag(committer.id)} has committed it`, 'bad');
  }
  return chip(`committed, but gone from ${listOf(losers.map(({ id }) => at.tag(id)))}`, 'bad');
}

/**
 * @param {Moment} server
 * @param {Entry} entry
 */
function hasLostEntry(server, entry) {
  return !hasEntry(server.view, entry) && server.views.some((view) => hasEntry(view, entry));
}

/**
 * @param {any} view
 * @param {Entry} entry
 */
function hasEntry(view, { index, term, command }) {
  const own = view?.log[index - (view.first ?? 1)];
  return own?.term === term && own.command === command;
}
