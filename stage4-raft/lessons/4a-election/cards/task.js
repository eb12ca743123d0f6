// The task of 4a's sandbox: have the others replace an isolated leader, and let it find out.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Isolation, Task} from '../../../../viewer/page/topics/tasks.js' */
import { between } from '../../../../viewer/page/topics/progress.js';
import {
  handlersOf,
  isDuring,
  isolationsOf,
  viewAsOf,
} from '../../../../viewer/page/topics/tasks.js';

/**
 * @typedef {object} Evidence
 * @property {Isolation} isolation
 * @property {number} oldTerm
 * @property {RunEvent} victory the handler in which the new leader has taken office
 * @property {RunEvent} news the delivery of a message to the old leader
 */

/** @type {Task<Evidence>} */
export const task = {
  game: 'five',
  steps: [
    { text: 'Wait for a leader, and isolate it.', find: isolatedLeaders },
    {
      text: 'Wait until the others have elected a new one.',
      find: victories,
      missed: (at, { isolation: { node, end } }) =>
        end && `${at.tag(node)} was back in contact before the others had replaced it.`,
    },
    { text: 'Heal the network, and wait until the old leader hears of the new term.', find: news },
  ],
  outcome,
  lesson:
    'A leader that is cut off can’t tell that it has been replaced, so two servers may lead at ' +
    'once, though never in the same term. Any message with a higher term makes it step down.',
};

/** @param {Moment} at */
function isolatedLeaders(at) {
  return isolationsOf(at).flatMap((isolation) => {
    const { role, term } = viewAsOf(at.of(isolation.node), isolation.begin);
    return role === 'leader' ? [{ isolation, oldTerm: term }] : [];
  });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function victories(at, { isolation, oldTerm }) {
  return at.ofEachNode().flatMap((server) => {
    const before = viewAsOf(server, isolation.begin);
    const knownTerm = Math.max(oldTerm, before.role === 'leader' ? before.term : 0);

    const victory = handlersOf(server).find(
      (each) =>
        isDuring(each, isolation) && each.state.role === 'leader' && each.state.term > knownTerm,
    );
    return victory ? [{ victory }] : [];
  });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function news(at, { isolation: { node, reconnection }, victory }) {
  if (!reconnection) return [];

  const delivery = between(at.of(node).own('deliver'), reconnection).find(
    ({ state }) => state?.role === 'follower' && state.term >= victory.state.term,
  );
  return delivery ? [{ news: delivery }] : [];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { isolation, oldTerm, victory, news }) {
  const old = at.tag(isolation.node);
  const wasStillLeader = viewAsOf(at.of(isolation.node), victory).role === 'leader';
  const meanwhile = wasStillLeader
    ? `still considered itself leader of term ${oldTerm}`
    : 'was isolated';
  return (
    `${at.tag(victory.node)} became leader of term ${victory.state.term} while ${old} ${meanwhile}. ` +
    `After a message from ${at.tag(news.peer)}, ${old} was a follower in term ${news.state.term}.`
  );
}
