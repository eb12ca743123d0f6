// Part 2d: totally ordered multicast. The part's other protocol, mutual exclusion, has plain cards.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { chip, latest, moreChip, row } from '../../../../viewer/page/topics/rows.js';
import { orderRows } from './board.js';
import { task } from './task.js';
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

  sandbox: task,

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
