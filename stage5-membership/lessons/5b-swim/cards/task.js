// The task of 5b's sandbox: make the relays help, and then get a healthy member suspected.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Isolation, Task} from '../../../../viewer/page/topics/tasks.js' */
import { between } from '../../../../viewer/page/topics/progress.js';
import {
  dropsOf,
  handlersOf,
  isDuring,
  isolationsOf,
  sendOf,
} from '../../../../viewer/page/topics/tasks.js';

/**
 * @typedef {object} Evidence
 * @property {RunEvent} complete the event with which the group has formed
 * @property {RunEvent} ping the send that has begun the disturbed probe
 * @property {Isolation} isolation
 * @property {RunEvent} suspicion
 * @property {number} incarnation the number that has refuted it
 */

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Wait until every member knows all others. Before that, it may have no relay to ask.',
      find: completions,
    },
    { text: 'Drop a ping or an ack, so that the relays have to help.', find: relayedProbes },
    { text: 'Isolate a member until another one suspects it.', find: suspicions },
    {
      text: 'Heal the network, so that it can refute the suspicion.',
      find: refutations,
      missed: (at, { isolation: { node } }) =>
        hasLeft(at.of(node)) ? `${at.tag(node)} has left the group.` : undefined,
    },
  ],
  outcome: (at, { ping, isolation, suspicion, incarnation }) =>
    `After a lost message, ${at.tag(ping.node)} asked relays to reach ${at.tag(ping.peer)}. Later ` +
    `${at.tag(suspicion.node)} suspected ${at.tag(isolation.node)}, which refuted that by raising ` +
    `its incarnation number to ${incarnation}.`,
  lesson:
    'One lost message isn’t enough for a suspicion, because relays try other paths. A suspicion ' +
    'isn’t final either: its subject overrides it by announcing a higher incarnation number.',
  harm: revival,
};

/** @param {Moment} member */
function hasLeft(member) {
  return member.own('input Leave').length > 0;
}

/**
 * Returns the incarnation number by which a report's author then knew its subject. It is NaN, which
 * is neither higher nor lower than any number, if the author's view doesn't tell.
 * @param {RunEvent} change
 * @returns {number}
 */
function incarnationAfter({ cause, content }) {
  return cause?.state?.members[content.node]?.incarnation ?? Number.NaN;
}

/**
 * A member that leaves before it has joined may never be known, so we don't wait for it.
 * @param {Moment} at
 */
function completions(at) {
  const complete = at.all('emit Changed', 'input Leave').find((event) => {
    const members = at
      .after(event)
      .ofEachNode()
      .filter((member) => !hasLeft(member));
    return members.every(({ view }) => members.every(({ id }) => id in view.members));
  });
  return complete ? [{ complete }] : [];
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function relayedProbes(at, { complete }) {
  for (const drop of between(dropsOf(at), complete)) {
    // A timer sends a ping, whereas an ack is sent when one arrives.
    const dropped = sendOf(at, drop);
    const ping = dropped.cause?.kind === 'deliver' ? sendOf(at, dropped.cause) : dropped;
    if (ping.cause?.kind === 'fire' && hasAskedRelays(at, ping, drop)) return [{ ping }];
  }
  return [];
}

/**
 * Whether the prober's next timeout that sends anything comes after the drop, and sends another kind
 * of message to several other members. That is how we recognize a request in any solution.
 * @param {Moment} at
 * @param {RunEvent} ping
 * @param {RunEvent} drop
 */
function hasAskedRelays(at, ping, drop) {
  const timed = between(at.of(ping.node).own('send'), ping).filter(
    ({ cause }) => cause?.kind === 'fire' && cause !== ping.cause,
  );
  const requests = timed.filter(
    ({ cause, name, peer }) => cause === timed[0].cause && name !== ping.name && peer !== ping.peer,
  );
  return (
    requests.length > 1 && requests[0].index > drop.index && requests[0].name === requests[1].name
  );
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function suspicions(at, { complete }) {
  const isolations = isolationsOf(at);
  const changes = between(at.all('emit Changed'), complete);

  // A member that is isolated itself suspects everyone.
  const credible = changes.filter(
    (change) =>
      change.content.status === 'suspect' &&
      !isolations.some((each) => each.node === change.node && isDuring(change, each)),
  );

  return isolations.flatMap((isolation) => {
    const suspicion = credible.find(
      (change) => change.content.node === isolation.node && isDuring(change, isolation),
    );
    return suspicion ? [{ isolation, suspicion }] : [];
  });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function refutations(at, { isolation: { node, reconnection }, suspicion }) {
  if (!reconnection) return [];

  const refutation = between(at.of(suspicion.node).own('emit Changed'), reconnection).find(
    (change) =>
      change.content.node === node &&
      change.content.status === 'alive' &&
      incarnationAfter(change) > incarnationAfter(suspicion),
  );
  return refutation ? [{ incarnation: incarnationAfter(refutation) }] : [];
}

/**
 * Describes the first case in which a member has taken back a failure without a refutation.
 * @param {Moment} at
 */
function revival(at) {
  const changes = at.all('emit Changed');

  for (const failure of changes.filter(({ content }) => content.status === 'failed')) {
    const member = at.of(failure.node);
    const subject = failure.content.node;

    // A member that crashes is entitled to forget.
    const crash = between(member.own('crash'), failure).at(0);
    const next = between(changes, failure, crash).find(
      ({ node, content }) => node === member.id && content.node === subject,
    );
    if (next?.content.status !== 'alive') continue;

    // The member may have deleted its entry in the very handler that has reported the failure.
    const before = handlersOf(at.after(failure)).findLast(({ state }) => subject in state.members);
    if (incarnationAfter(next) <= before?.state.members[subject].incarnation) {
      return (
        `${at.tag(member.id)} had declared ${at.tag(subject)} failed, but an old update has made ` +
        `it report ${at.tag(subject)} as alive again, without a higher incarnation number.`
      );
    }
  }
  return undefined;
}
