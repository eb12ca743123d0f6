// The task of 2d's sandbox: see the members agree, and then stall them with a single loss.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Obstacle, Task} from '../../../../viewer/page/topics/tasks.js' */
import { countOf, listOf, quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { dropsOf, sendOf } from '../../../../viewer/page/topics/tasks.js';

/**
 * @typedef {object} Evidence
 * @property {string[]} texts of two senders, which all members have delivered in this order
 * @property {RunEvent} drop
 * @property {Moment} quiet
 */

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Have two members multicast, ideally at once, and wait until all have delivered both.',
      find: agreements,
    },
    { text: 'Multicast again, and drop one of the messages.', find: dropsOfLaterMulticasts },
    {
      text: 'Multicast once more, and wait until the network is quiet.',
      find: (at, { drop }) => {
        const quiet = quietAfterNextMulticast(at, drop);
        return quiet && isHarmful(quiet, drop) ? [{ quiet }] : [];
      },
      missed: (at, { drop }) =>
        quietAfterNextMulticast(at, drop) && 'That loss has kept no member from delivering.',
    },
  ],
  obstacle,
  outcome,
  lesson:
    'The protocol assumes reliable channels. After one loss, a member waits forever rather ' +
    'than deliver out of order: it loses progress, but the members never disagree on the order.',
};

/**
 * Finds the first two texts from different senders that all members have delivered in a row.
 * @param {Moment} at
 */
function agreements(at) {
  const orders = at.ofEachNode().map((member) => member.own('emit Delivered'));
  const common = orders[0].slice(0, Math.min(...orders.map((order) => order.length)));

  const second = common.findIndex(({ content }) => content.from !== common[0].content.from);
  if (second < 0) return [];

  const texts = common.slice(second - 1, second + 1).map(({ content }) => content.text);
  return [{ texts }];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function dropsOfLaterMulticasts(at, { texts }) {
  const multicasts = at.all('input Multicast');
  const lastOfPair = multicasts.findLastIndex(({ content }) => texts.includes(content.text));
  const next = multicasts.at(lastOfPair + 1);
  if (!next) return [];

  const drops = dropsOf(at).filter((drop) => sendOf(at, drop).index > next.index);
  return drops.map((drop) => ({ drop }));
}

/**
 * Returns the moments at which the last message in flight has gone.
 * @param {Moment} at
 */
function quietMoments(at) {
  const events = at.all('send', 'duplicate', 'deliver', 'lose', 'emit');
  const moments = [];

  let inFlight = 0;
  for (const [position, event] of events.entries()) {
    if (event.kind === 'send' || event.kind === 'duplicate') inFlight += 1;
    if (event.kind === 'deliver' || event.kind === 'lose') inFlight -= 1;

    // A handler that has just taken the last message may be about to send more.
    const handler = event.cause ?? event;
    const hasMoreEffects = events.at(position + 1)?.cause?.index === handler.index;
    if (inFlight === 0 && !hasMoreEffects) moments.push(at.after(event));
  }
  return moments;
}

/**
 * @param {Moment} at
 * @param {RunEvent} drop
 */
function quietAfterNextMulticast(at, drop) {
  const multicast = between(at.all('input Multicast'), drop).at(0);
  return multicast && quietMoments(at).find(({ last }) => last > multicast.index);
}

/** @param {Moment} member */
function deliveredCount(member) {
  return member.own('emit Delivered').length;
}

/**
 * Returns the members that haven't delivered every multicast.
 * @param {Moment} at
 */
function stuckMembers(at) {
  const total = at.all('input Multicast').length;
  return at.ofEachNode().filter((member) => deliveredCount(member) < total);
}

/**
 * Whether the receiver of a lost message is stuck, and hasn't received a copy of it either.
 * @param {Moment} at
 * @param {RunEvent} loss
 */
function isHarmful(at, { id, peer }) {
  const hasArrived = at.all('deliver').some((delivery) => delivery.id === id);
  return !hasArrived && stuckMembers(at).some((member) => member.id === peer);
}

/**
 * The first step needs every member, so one that is stuck before then ends the task.
 * @param {Moment} at
 * @param {number} doneCount
 * @returns {Obstacle | undefined}
 */
function obstacle(at, doneCount) {
  const loss = at.all('lose').find((each) => isHarmful(at, each));
  if (doneCount > 0 || !loss) return undefined;

  const quiet = quietMoments(at).findLast(({ last }) => last >= loss.index);
  const stuck = (quiet ? stuckMembers(quiet) : []).filter(
    (member) => deliveredCount(at.of(member.id)) === deliveredCount(member),
  );
  if (stuck.length === 0) return undefined;

  const isDropped = dropsOf(at).some(({ index }) => index === loss.index);
  const fate = isDropped ? 'was dropped' : 'was lost to a pause or an isolation';
  return {
    reason:
      `A message from ${at.tag(loss.node)} to ${at.tag(loss.peer)} ${fate} before step 1 was ` +
      `done, and delivery is stuck at ${listOf(stuck.map(({ id }) => at.tag(id)))}.`,
    unless: 'the members recover from a loss, which the lesson’s protocol never does',
  };
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { texts, drop, quiet }) {
  const total = countOf(quiet.all('input Multicast').length, 'multicast');
  const counts = stuckMembers(quiet).map((each) => `${at.tag(each.id)} at ${deliveredCount(each)}`);
  return (
    `All members delivered ${listOf(texts.map(quoted))} in that order. After a message from ` +
    `${at.tag(drop.node)} to ${at.tag(drop.peer)} was lost, delivery got stuck: ` +
    `${listOf(counts)} of ${total}.`
  );
}
