// Draws the messages of a game that isn't running. They queue up along their links, and move only
// while a move is animated: first the delivered message arrives, and then the new ones leave.

/** @import {Display} from '../display.js' */
/** @import {Packet as DrawnPacket} from '../scene/network.js' */
/** @import {Payload} from '../text/summaries.js' */
/** @import {Game, Packet, Position} from './game.js' */
/** @import {Match} from './match.js' */
import { fittedSummary } from '../text/summaries.js';
import { plainWordsFor } from '../topics/vocabulary.js';
import { interpolate } from '../util/geometry.js';

/** The share of the animation during which the delivered message arrives. */
export const arrivalPhase = 0.4;

/** How far along its link the first message of a queue waits. */
const headOfQueue = 0.7;

const maxLabelLength = 36;

/**
 * Returns the label of a packet: the topic's plain words if it has any, or else a summary.
 * @param {Payload} payload
 * @param {Display} display
 */
export function packetText(payload, display) {
  return plainWordsFor(payload, display) ?? fittedSummary(payload, display.names, maxLabelLength);
}

/**
 * Returns the packets to draw in one frame of the last move's animation.
 * @param {Match} match
 * @param {Display} display
 * @param {number} progress of the last move's animation, from 0 to 1
 * @param {(packet: Packet) => (() => unknown) | null} clickHandlerOf null if a click does nothing
 * @returns {DrawnPacket[]}
 */
export function queuedPackets(match, display, progress, clickHandlerOf) {
  const { game, turns, position } = match;
  const before = match.positionBefore(turns.length - 1);
  const wasLoss = turns.at(-1)?.move.verb === 'lose';

  const { flight } = progress < arrivalPhase ? before : position;
  const departure = Math.max(0, progress - arrivalPhase) / (1 - arrivalPhase);

  return visiblePackets(game, flight).map((packet, index) => {
    const { from, to, payload } = game.table.messages[packet.message];
    const oldShare = shareInQueue(game, before, packet) ?? 0;
    const newShare = shareInQueue(game, position, packet);

    /** @type {DrawnPacket} */
    const drawn = {
      key: String(index),
      from: game.nodes.indexOf(from),
      to,
      share: oldShare,
      text: packetText(payload, display),
      look: packet.copyOf ? 'copy' : '',
      onclick: clickHandlerOf(packet),
    };

    if (newShare !== null) return { ...drawn, share: interpolate(oldShare, newShare, departure) };

    // This is the packet that the move has taken out of the network.
    if (wasLoss) return { ...drawn, look: 'lost' };
    return { ...drawn, share: interpolate(oldShare, 1, progress / arrivalPhase) };
  });
}

/**
 * Returns how far along its link a packet waits, or null if it isn't in flight.
 * @param {Game} game
 * @param {Position} position
 * @param {Packet} packet
 */
function shareInQueue(game, { flight }, packet) {
  const { messages } = game.table;
  const { from, to } = messages[packet.message];
  const queue = visiblePackets(game, flight).filter(
    ({ message }) => messages[message].from === from && messages[message].to === to,
  );

  const place = queue.indexOf(packet);
  return place < 0 ? null : headOfQueue * (1 - place / queue.length);
}

/**
 * @param {Game} game
 * @param {Packet[]} flight
 */
function visiblePackets(game, flight) {
  return flight.filter((packet) => !game.isHidden(packet));
}
