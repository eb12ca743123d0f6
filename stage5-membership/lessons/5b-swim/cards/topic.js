// Part 5b: SWIM, whose members probe each other and gossip about who is alive.

import {
  aboutEntry,
  aboutField,
  chip,
  latest,
  moreChip,
  row,
} from '../../../../viewer/page/topics/rows.js';
/** @import {Names} from '../../../../viewer/page/text/names.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { task } from './task.js';

/** @typedef {{status: string, incarnation: number}} MemberState */

const maxShownMembers = 8;
const maxUpdatesInWords = 2;

/** A probe involves the prober, its target and at least one relay. */
const minMembersForRelay = 3;

/** @type {Topic} */
export const topic = {
  timer: { name: 'PeriodTimeout', legend: 'time until the next probe' },
  words: {
    Ping: ({ probe, updates }, names) =>
      `are you there, ${names.tag(probe.target)}?${gossipWords(updates, names)}`,
    Leave: () => 'leave the group',
    PingRequest: ({ probe }, names) => `ping ${names.tag(probe.target)} for me`,
    Ack: ({ probe, updates }, names) =>
      `${names.tag(probe.target)} is here${gossipWords(updates, names)}`,
    Changed: ({ node, status }, names) => `marks ${names.tag(node)} as ${status}`,
  },

  cards: { node: beliefRows, board: legendRows, covers: ['members', 'outputs'] },

  sandbox: task,

  tour: { hidesRoles: true, cards: { node: suspectRowsInTour, board: legendRows } },
};

/** @param {MemberState} state */
function isNews({ status, incarnation }) {
  return status !== 'alive' || incarnation > 0;
}

/**
 * @param {{member: number, state: MemberState}[]} updates
 * @param {Names} names
 */
function gossipWords(updates, names) {
  const news = updates.filter(({ state }) => isNews(state)).slice(0, maxUpdatesInWords);
  const lines = news.map(
    ({ member, state }) =>
      `\nnews: ${names.tag(member)} is ${state.status} (#${state.incarnation})`,
  );
  return lines.join('');
}

/**
 * @param {string} text
 * @param {MemberState} state
 */
function beliefChip(text, state) {
  if (state.status !== 'alive') return chip(text, 'bad');
  return chip(text, isNews(state) ? 'good' : '');
}

/**
 * Shows what a member believes about each one. Most are alive with incarnation number 0, which we
 * leave unsaid unless a verdict is about them.
 * @param {Moment} at
 */
function beliefRows(at) {
  /** @type {[string, MemberState][]} */
  const members = Object.entries(at.view.members);
  /** @param {[string, MemberState]} member */
  const isNotable = ([id, state]) => isNews(state) || at.cited.nodes.includes(Number(id));

  const shown = latest(members, maxShownMembers, isNotable);
  const chips = shown.map((member) => {
    const [id, state] = member;
    const details = isNotable(member) ? ` ${state.status} #${state.incarnation}` : '';
    return aboutEntry(id, beliefChip(at.tag(id) + details, state));
  });

  const more = moreChip(members.length - shown.length);
  const lacksRelay = members.length < minMembersForRelay && at.nodes.length >= minMembersForRelay;
  return [
    aboutField('members', row('knows', ...chips, more)),
    lacksRelay && row('', chip('knows no relay yet', 'vacant')),
  ];
}

function legendRows() {
  return [row('#0, #1, … are incarnation numbers')];
}

/** @param {Moment} at */
function suspectRowsInTour(at) {
  const suspect = at.whole.all('emit Changed')[0].content.node;
  const state = at.view.members[suspect];
  const title = suspect === at.id ? 'I am' : `${at.tag(suspect)} is`;
  return [row(title, beliefChip(`${state.status} #${state.incarnation}`, state))];
}
