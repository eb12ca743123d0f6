// Part 5b: SWIM, whose members probe each other and gossip about who is alive.

import { between } from '../../../../viewer/page/topics/progress.js';
import { chip, latest, moreChip, row } from '../../../../viewer/page/topics/rows.js';
/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Names} from '../../../../viewer/page/text/names.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
import { present } from '../../../../viewer/page/util/lists.js';

/** @typedef {{status: string, incarnation: number}} MemberState */

const maxShownMembers = 8;
const maxUpdatesInWords = 2;
const maxChangesInEvidence = 4;

/** A probe involves the prober, its target and at least one relay. */
const minMembersForRelay = 3;

/** @type {Topic} */
export const topic = {
  timer: { name: 'PeriodTimeout', legend: 'time until the next probe' },
  words: {
    Ping: ({ probe, updates }, names) =>
      `are you there, ${names.tag(probe.target)}?${gossipWords(updates, names)}`,
    PingRequest: ({ probe }, names) => `ping ${names.tag(probe.target)} for me`,
    Ack: ({ probe, updates }, names) =>
      `${names.tag(probe.target)} is here${gossipWords(updates, names)}`,
    Changed: ({ node, status }, names) => `marks ${names.tag(node)} as ${status}`,
  },

  cards: { node: beliefRows, board: legendRows, covers: ['members', 'outputs'] },
  evidence,

  sandbox: {
    steps: [
      'Wait until every member knows all others. Before that, it may have no relay to ask.',
      'Drop a ping or an ack, so that the relays have to help.',
      'Isolate a member until another one suspects it.',
      'Heal the network, so that it can refute the suspicion.',
    ],
    progress,
    lesson:
      'One lost message isn’t enough for a suspicion, because relays try other paths. A suspicion ' +
      'isn’t final either: its subject overrides it by announcing a higher incarnation number.',
  },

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
    return beliefChip(at.tag(id) + details, state);
  });

  const more = moreChip(members.length - shown.length);
  const lacksRelay = members.length < minMembersForRelay && at.nodes.length >= minMembersForRelay;
  return [
    row('knows', ...chips, more),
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

/**
 * Returns the history of the member whose status has changed last: its first suspicion, its own
 * first message after hearing of that, and the latest changes of mind about it.
 * @param {Moment} failure
 */
function evidence(failure) {
  const changes = failure.whole.all('emit Changed');
  const ofFailure = changes.filter(({ cause }) => cause?.index === failure.last);
  const subject = (ofFailure.at(0) ?? failure.own('emit Changed').at(-1))?.content.node;

  const last = ofFailure.at(-1)?.index ?? failure.last;
  const history = changes.filter(({ index, content }) => index <= last && content.node === subject);
  const suspicion = history.find(({ content }) => content.status === 'suspect');
  if (!suspicion) return history.slice(-maxChangesInEvidence);

  const own = failure.of(Number(subject));
  const [arrival] = between(own.own('deliver'), suspicion);
  const answer = arrival && between(own.own('send'), arrival).at(0);
  return present([answer, suspicion, ...between(history, suspicion).slice(-maxChangesInEvidence)]);
}

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  /** @param {RunEvent} change */
  const isGroupComplete = (change) => at.after(change).ofEachNode().every(knowsEveryone);
  const complete = at.all('emit Changed').find(isGroupComplete);
  if (!complete) return { doneCount: 0 };

  const loss = between(at.all('lose'), complete).find((each) => requestToRelaysAfter(at, each));
  const request = loss && requestToRelaysAfter(at, loss);
  if (!request) return { doneCount: 1 };

  const isolated = at.all('note isolate').map(({ node }) => node);
  const changes = between(at.all('emit Changed'), complete).filter(({ content }) =>
    isolated.includes(content.node),
  );
  const suspicion = changes.find(
    ({ node, content }) => content.status === 'suspect' && !isolated.includes(node),
  );
  if (!suspicion) return { doneCount: 2 };

  const suspect = suspicion.content.node;
  const refutation = between(changes, suspicion).find(
    ({ content }) => content.node === suspect && content.status === 'alive',
  );
  if (!refutation) return { doneCount: 3 };

  const outcome =
    `After a lost message, ${at.tag(request.node)} asked relays for help. Later ` +
    `${at.tag(suspicion.node)} suspected ${at.tag(suspect)}, which refuted that by raising its ` +
    'incarnation number.';
  return { doneCount: 4, outcome };
}

/** @param {Moment} member */
function knowsEveryone({ view, nodes }) {
  return Object.keys(view.members).length === nodes.length;
}

/**
 * Returns the first timeout after a loss at which either end sends to several members at once.
 * @param {Moment} at
 * @param {RunEvent} loss
 */
function requestToRelaysAfter(at, loss) {
  const sends = between(at.all('send'), loss).filter(
    ({ node }) => node === loss.node || node === loss.peer,
  );
  return sends.find(
    ({ cause }, position) => cause?.kind === 'fire' && cause === sends.at(position + 1)?.cause,
  );
}
