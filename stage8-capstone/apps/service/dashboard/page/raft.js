// Shows the role, term and log of each server of the store, on the cards that the viewer uses for
// part 4d (viewer/README.md).

import { find } from '../../../../../viewer/experiment/dom.js';
import { createDisplay } from '../../../../../viewer/page/display.js';
import { drawFields } from '../../../../../viewer/page/drawings/fields.js';
import { parseJson } from '../../../../../viewer/page/json/parse.js';
import { Part } from '../../../../../viewer/page/part.js';
import { Card } from '../../../../../viewer/page/scene/card.js';
import { blankCard } from '../../../../../viewer/page/scene/card_content.js';
import { colorByRole } from '../../../../../viewer/page/scene/scene.js';
import { Names } from '../../../../../viewer/page/text/names.js';
import { chip, drawRows, row } from '../../../../../viewer/page/topics/rows.js';
import { hasMajority, isConfirmedLeader } from './quorum.js';

/** @import {CardContent} from '../../../../../viewer/page/scene/card_content.js' */
/** @import {LogStatus, Server, State} from './state.js' */

const maxListedTerms = 4;

// A store's view has the last index of its log, but not the entries.
const part = new Part({
  drawings: { fields: { last_index: { as: 'log', title: 'log', committed: 'commit_index' } } },
});
const display = createDisplay({ part, names: new Names(new Map()), page: 'trace' });

/** @type {Map<string, Card>} by the name of the server */
const cards = new Map();

/** @type {Map<string, LogStatus>} by the name of the server, even if it no longer responds */
const lastReports = new Map();

/** @type {Map<number, Set<string>>} the servers that have claimed to lead each term */
const leadersByTerm = new Map();

/** The hall that these reports come from. */
let reportedHallId = 0;

/**
 * The store of another hall counts its terms from 1 again.
 * @param {number} hallId
 */
function forgetOtherHalls(hallId) {
  if (hallId === reportedHallId) return;

  reportedHallId = hallId;
  lastReports.clear();
  leadersByTerm.clear();
}

/** @param {Server} server */
function remember({ name, log }) {
  if (!log) return;
  lastReports.set(name, log);

  if (log.role !== 'leader') return;
  const leaders = leadersByTerm.get(log.term) ?? new Set();
  leadersByTerm.set(log.term, leaders.add(name));
}

/** @param {string} name */
function addCard(name) {
  const party = { id: name, name, tag: name, kind: 'server', isClient: false };
  const card = new Card(party, display, { showsKind: false });

  find('#raft .cards').append(card.box);
  cards.set(name, card);
  return card;
}

/**
 * @param {Server} server
 * @returns {CardContent['fault']}
 */
function faultOf({ condition, isIsolated }) {
  if (condition !== 'up') return condition;
  return isIsolated ? 'isolated' : '';
}

/**
 * Returns one of the viewer's colors.
 * @param {Server} server
 * @param {Server[]} group
 */
function colorOf(server, group) {
  if (isConfirmedLeader(server, group)) return 'green';
  return server.log?.role === 'follower' ? 'line' : 'orange';
}

/**
 * @param {Server} server
 * @param {number} id
 * @param {Server[]} group
 * @returns {CardContent}
 */
function contentOf(server, id, group) {
  const { name, log } = server;
  const fault = faultOf(server);
  const report = lastReports.get(name);
  if (!report) return { ...blankCard, fault };

  const role = {
    name: log?.role ?? '',
    term: `term ${report.term}`,
    color: colorOf(server, group),
  };
  const subject = { id, name, view: parseJson(JSON.stringify(report)) };
  return { ...blankCard, role, fault, subject };
}

/** @param {Server[]} group */
function showReplicas(group) {
  const contents = group.map((server, id) => contentOf(server, id, group));
  const subjects = contents.flatMap(({ subject }) => subject ?? []);
  const drawn = drawFields(subjects, [...group.keys()], display);

  for (const [id, { name }] of group.entries()) {
    const card = cards.get(name) ?? addCard(name);
    card.show(contents[id], drawn);
    colorByRole(card.box, contents[id]);
  }
}

/** Two leaders in one term would violate election safety, so we mark that as an error. */
function showLeaders() {
  const terms = [...leadersByTerm].sort(([a], [b]) => a - b);
  const chips = terms.slice(-maxListedTerms).map(([term, leaders]) => {
    const text = `term ${term}: ${[...leaders].join(' and ')}`;
    return chip(text, leaders.size > 1 ? 'bad' : '');
  });

  const rows = [chips.length > 0 && row('latest leaders seen', ...chips)];
  find('#leaders').replaceChildren(...drawRows(rows, rows));
}

/** @param {Server[]} group */
function describeConsensus(group) {
  if (!hasMajority(group)) return 'Without a majority, nothing can be committed.';

  const reportCount = group.filter(({ log }) => log !== null).length;
  if (reportCount <= group.length / 2) return 'Too few servers report for us to know the leader.';

  const leader = group.find((server) => isConfirmedLeader(server, group));
  if (!leader?.log) return 'We see no leader with a majority in its term.';

  const { term, commit_index: commitIndex } = leader.log;
  return `${leader.name} leads term ${term}, and has committed the log up to index ${commitIndex}.`;
}

/** @param {State} state */
export function showRaft({ servers, hall }) {
  forgetOtherHalls(hall.id);
  const group = servers.filter(({ tier }) => tier === 'database');
  for (const server of group) remember(server);

  // We get no reports from other databases, or from a store that is unwritten.
  const hasReports = lastReports.size > 0;
  find('#raft').hidden = !hasReports;
  if (!hasReports) return;

  showReplicas(group);
  showLeaders();
  find('#consensus').textContent = describeConsensus(group);
}
