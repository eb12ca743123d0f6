// The tour of 2d, whose cards show why a member of our solution may not deliver yet.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {TourSettings} from '../../../../viewer/page/topics/topic.js' */
import { chip, row } from '../../../../viewer/page/topics/rows.js';

/** @typedef {{time: number, process: number}} Timestamp */

/** @type {TourSettings} */
export const orderingTour = {
  cards: { node: memberRows, board: legendRows },
};

function legendRows() {
  const samples = [
    chip('text @time', 'busy'),
    chip('✓ delivered', 'good'),
    chip('blocks delivery', 'bad'),
  ];
  return [row('', ...samples)];
}

/** @param {Moment} at */
function memberRows(at) {
  const received = at.own('deliver Envelope');
  const accepted = received.filter((envelope) => !isAfterGap(envelope, received));
  const heldCount = received.length - accepted.length;

  const delivered = at.own('emit Delivered').map(({ content }) => content.text);
  const queue = queueOf([...at.own('send Envelope'), ...accepted]);
  const textChips = queue.map(({ text, timestamp: { time } }) =>
    delivered.includes(text)
      ? chip(`✓ ${text} @${time}`, 'good')
      : chip(`${text} @${time}`, 'busy'),
  );

  const next = queue.find(({ text }) => !delivered.includes(text))?.timestamp;
  const peers = at.nodes.filter((id) => id !== at.id);
  const peerChips = peers.map((id) => lastHeardChip(at.tag(id), latestFrom(id, accepted), next));

  return [
    row('', ...textChips, heldCount > 0 && chip(`${heldCount} held back`)),
    row('last heard from'),
    row('', ...peerChips),
  ];
}

/**
 * Whether an earlier envelope from the same sender is still missing.
 * @param {RunEvent} envelope
 * @param {RunEvent[]} received
 */
function isAfterGap({ peer, content: { number } }, received) {
  const upToIt = received.filter((other) => other.peer === peer && other.content.number <= number);
  return upToIt.length < number;
}

/**
 * Returns each text once, in the order of the timestamps. Acknowledgments have no text.
 * @param {RunEvent[]} envelopes
 * @returns {{text: string, timestamp: Timestamp}[]}
 */
function queueOf(envelopes) {
  const byText = new Map(envelopes.map(({ content }) => [content.text, content]));
  byText.delete(null);
  return [...byText.values()].sort((one, other) =>
    compareTimestamps(one.timestamp, other.timestamp),
  );
}

/**
 * @param {number} sender
 * @param {RunEvent[]} envelopes
 * @returns {Timestamp | undefined}
 */
function latestFrom(sender, envelopes) {
  const own = envelopes.filter(({ peer }) => peer === sender);
  const timestamps = own.map(({ content }) => content.timestamp);
  return timestamps.sort(compareTimestamps).at(-1);
}

/**
 * A peer blocks the next delivery until we have heard from it with a timestamp at least as late.
 * @param {string} tag
 * @param {Timestamp | undefined} heard
 * @param {Timestamp | undefined} next
 */
function lastHeardChip(tag, heard, next) {
  const isBlocking = next !== undefined && (!heard || compareTimestamps(heard, next) < 0);
  return chip(heard ? `${tag} @${heard.time}` : `${tag}: none`, isBlocking ? 'bad' : '');
}

/**
 * @param {Timestamp} one
 * @param {Timestamp} other
 */
function compareTimestamps(one, other) {
  return one.time - other.time || one.process - other.process;
}
