// Part 2d: totally ordered multicast. The part's other protocol, mutual exclusion, has plain cards.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf, listOf, quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { chip, latest, moreChip, row } from '../../../../viewer/page/topics/rows.js';
import { present } from '../../../../viewer/page/util/lists.js';
import { orderRows } from './board.js';
import { orderingTour } from './tour_cards.js';

const maxShownMissing = 3;

/** @type {Topic} */
export const topic = {
  words: {
    Multicast: ({ text }) => `multicast ${quoted(text)}`,
    Envelope: ({ number, text, timestamp }) =>
      `#${number}: ${text === null ? 'ack' : quoted(text)}, time ${timestamp.time}`,
    Delivered: ({ text }) => `delivers ${quoted(text)}`,
  },

  nounOf: () => 'process',
  cards: {
    node: (at) => (isAboutMulticast(at) ? deliveryRows(at) : null),
    board: (at) => (isAboutMulticast(at) ? orderRows(at) : null),
    covers: ['outputs'],
  },
  evidence,

  sandbox: {
    steps: [
      'Have two members multicast at about the same time, and wait until all have delivered both.',
      'Multicast again, and drop one of the messages.',
      'Multicast once more, and wait until the network is quiet.',
    ],
    progress,
    lesson:
      'The protocol assumes reliable channels. After one loss, a member waits forever rather ' +
      'than deliver out of order: it loses progress, but the members never disagree on the order.',
  },

  tour: orderingTour,
};

/**
 * Before the first multicast, only the members' views tell the part's two protocols apart.
 * @param {Moment} at
 */
function isAboutMulticast(at) {
  return at.all('input Multicast').length > 0 || at.of(at.nodes[0]).view?.undelivered !== undefined;
}

/**
 * Returns the multicasts that the node hasn't delivered. Equal texts count separately.
 * @param {Moment} at
 */
function missingAt(at) {
  const missing = at.all('input Multicast');

  for (const { content } of at.own('emit Delivered')) {
    const position = missing.findIndex(
      (sent) => sent.node === Number(content.from) && sent.content.text === content.text,
    );
    if (position >= 0) missing.splice(position, 1);
  }
  return missing;
}

/** @param {Moment} at */
function deliveryRows(at) {
  const count = `${at.own('emit Delivered').length} of ${at.all('input Multicast').length}`;
  const missing = missingAt(at);

  const shown = latest(missing, maxShownMissing, ({ content }) => at.cited.quotes(content));
  const chips = shown.map(({ node, content }) =>
    chip(`${quoted(content.text)} from ${at.tag(node)}`, at.cited.quotes(content) ? 'bad' : 'busy'),
  );
  const more = moreChip(missing.length - shown.length);

  return [
    row('delivered', chip(count, missing.length > 0 ? 'busy' : 'good')),
    missing.length > 0 && row('still missing', ...chips, more),
  ];
}

/**
 * Returns the last message that the first accused member has received, and its last delivery. For
 * mutual exclusion, it returns each accused member's last request and last entry.
 * @param {Moment} failure
 */
function evidence(failure) {
  if (!isAboutMulticast(failure)) {
    const events = failure.cited.nodes.flatMap((id) => {
      const member = failure.of(id);
      return [member.own('input Request').at(-1), member.own('emit Entered').at(-1)];
    });
    return present(events);
  }

  const accused = failure.of(failure.cited.nodes[0] ?? failure.id);
  const missing = missingAt(accused).find(({ content }) => failure.cited.quotes(content));
  return present([missing, accused.own('deliver').at(-1), accused.own('emit Delivered').at(-1)]);
}

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  const agreement = findAgreement(at);
  if (!agreement) return { doneCount: 0 };

  const [loss] = at.all('lose');
  if (!loss) return { doneCount: 1 };

  const [multicast] = between(at.all('input Multicast'), loss);
  const quiet = multicast && firstQuietMoment(at, multicast);
  const stuck = quiet ? at.nodes.filter((id) => missingAt(quiet.of(id)).length > 0) : [];
  if (!quiet || stuck.length === 0) return { doneCount: 2 };

  const total = countOf(quiet.all('input Multicast').length, 'multicast');
  const counts = stuck.map((id) => `${at.tag(id)} at ${quiet.of(id).own('emit Delivered').length}`);
  const outcome =
    `All members delivered ${listOf(agreement)} in that order. After a message from ` +
    `${at.tag(loss.node)} to ${at.tag(loss.peer)} was lost, delivery got stuck: ` +
    `${listOf(counts)} of ${total}.`;
  return { doneCount: 3, outcome };
}

/**
 * Returns the first two texts from different senders that all members have delivered in a row.
 * @param {Moment} at
 */
function findAgreement(at) {
  const orders = at.ofEachNode().map((member) => member.own('emit Delivered'));
  const common = orders[0].slice(0, Math.min(...orders.map((order) => order.length)));

  const second = common.findIndex(({ content }) => content.from !== common[0].content.from);
  if (second < 0) return null;
  return common.slice(second - 1, second + 1).map(({ content }) => quoted(content.text));
}

/**
 * Returns the first moment after `begin` at which no message is in flight.
 * @param {Moment} at
 * @param {RunEvent} begin
 */
function firstQuietMoment(at, begin) {
  const events = at.all('send', 'duplicate', 'deliver', 'lose', 'emit');

  let inFlight = 0;
  for (const [position, event] of events.entries()) {
    if (event.kind === 'send' || event.kind === 'duplicate') inFlight += 1;
    if (event.kind === 'deliver' || event.kind === 'lose') inFlight -= 1;

    // A handler that has just taken the last message may be about to send more.
    const handler = event.cause ?? event;
    const hasMoreEffects = events.at(position + 1)?.cause?.index === handler.index;
    if (event.index > begin.index && inFlight === 0 && !hasMoreEffects) return at.after(event);
  }
  return null;
}
