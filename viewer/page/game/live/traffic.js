// The messages of a running game: where each one is, and how fast the game should go.

/** @import {Display} from '../../display.js' */
/** @import {Packet as DrawnPacket} from '../../scene/network.js' */
/** @import {Packet} from '../game.js' */
/** @import {Match} from '../match.js' */
/** @import {Snapshot} from './session.js' */
import { clamp } from '../../util/geometry.js';
import { lastAtMost } from '../../util/lists.js';
import { packetText } from '../queued_packets.js';

/**
 * No single speed suits both a message of 20 ms and a timeout of several seconds. These are the
 * real milliseconds that each kind of stretch takes at normal speed.
 */
const realMs = { news: 1400, routine: 450, silence: 500 };

/** A message on a cut link gets halfway. */
const shareAtCut = 0.5;

export class Traffic {
  /** @type {WeakMap<Packet, {sentAt: number, text: string, isRoutine: boolean}>} */
  #details = new WeakMap();
  /** @type {Map<string, number>} the turn in which each text was first sent on each link */
  #firstTurns = new Map();
  #display;

  /**
   * @param {Snapshot} plan
   * @param {Display} display
   */
  constructor(plan, display) {
    this.#display = display;
    this.plan = plan;
    this.#describeTurnsFrom(0);
  }

  /** @param {Snapshot} plan */
  setPlan(plan) {
    const oldTurns = this.plan.turns;
    const lastKept = plan.turns.findLastIndex((turn, index) => turn === oldTurns[index]);

    this.plan = plan;
    this.#describeTurnsFrom(lastKept + 1);
  }

  /**
   * Returns how many of the plan's turns have happened by this time.
   * @param {number} now
   */
  turnCountAt(now) {
    return lastAtMost(this.plan.times, now) + 1;
  }

  /**
   * Returns the time at which the next message is sent, or the end of the plan.
   * @param {number} now
   */
  nextSendAfter(now) {
    const { turns, times, end } = this.plan;
    const first = this.turnCountAt(now);
    const distance = turns.slice(first).findIndex(({ sent }) => sent.length > 0);
    return distance < 0 ? end : times[first + distance];
  }

  /**
   * Returns the game's milliseconds per real one. Messages that say something new are slow,
   * repeated ones such as heartbeats are quicker, and silences are shortened.
   * @param {Packet[]} flight
   * @param {number} now
   */
  paceAt(flight, now) {
    const { game, turns, times } = this.plan;
    const isRoutine = flight.every((packet) => this.#details.get(packet)?.isRoutine);
    const flightPace = game.table.latency_ms / (isRoutine ? realMs.routine : realMs.news);
    if (flight.length > 0) return flightPace;

    const count = this.turnCountAt(now);
    const lastArrival = turns.findLastIndex(({ move }, index) => index < count && move.packet);
    const silenceBegin = lastArrival >= 0 ? times[lastArrival] : 0;
    const silenceMs = this.nextSendAfter(now) - silenceBegin;

    // A silence passes no more slowly than a flight, and no faster than in real time.
    return clamp(silenceMs / realMs.silence, flightPace, 1);
  }

  /**
   * Returns the turns of the last few milliseconds, which are still visible in the scene.
   * @param {number} now
   */
  recentTurns(now) {
    const { game, turns, times } = this.plan;
    const first = this.turnCountAt(now - game.table.latency_ms);
    const recent = turns.slice(first, this.turnCountAt(now));
    return recent.map((turn, offset) => ({ ...turn, time: times[first + offset] }));
  }

  /**
   * Returns the packets to draw. A message on a cut link gets only halfway, and one that the player
   * has dropped leaves a cross.
   * @param {Match} match
   * @param {number} now
   * @param {(packet: Packet) => unknown} drop
   * @returns {DrawnPacket[]}
   */
  packetsAt(match, now, drop) {
    /** @type {DrawnPacket[]} */
    const packets = [];

    for (const { move, time } of this.recentTurns(now)) {
      if (move.verb !== 'lose' || !move.packet) continue;

      const lost = this.#place(move.packet, time);
      if (lost.share < 1) packets.push({ ...lost, look: 'lost', text: `dropped: ${lost.text}` });
    }

    for (const packet of match.position.flight) {
      const placed = this.#place(packet, now);
      const ends = [placed.from, placed.to].map((node) => match.game.nodes[node]);
      const isCut = placed.from !== placed.to && ends.some((id) => match.isIsolated(id));

      if (isCut && placed.share > shareAtCut) {
        packets.push({ ...placed, share: shareAtCut, look: 'lost', text: '' });
      } else {
        packets.push({ ...placed, onclick: () => drop(packet) });
      }
    }
    return packets;
  }

  /**
   * Returns a packet as it is drawn at this time.
   * @param {Packet} packet
   * @param {number} time
   * @returns {DrawnPacket}
   */
  #place(packet, time) {
    const { nodes, table } = this.plan.game;
    const { from, to, payload } = table.messages[packet.message];

    // The nodes may have sent a message when they started, before the first turn.
    const details = this.#details.get(packet);
    const sentAt = details?.sentAt ?? 0;
    return {
      key: `${packet.message} ${sentAt}`,
      from: nodes.indexOf(from),
      to,
      share: (time - sentAt) / table.latency_ms,
      text: details?.text ?? packetText(payload, this.#display),
      look: '',
    };
  }

  /**
   * Records the time and the text of each packet that is sent from this turn on. A message is
   * routine if its link has carried one with the same text before.
   * @param {number} first
   */
  #describeTurnsFrom(first) {
    const { game, turns, times } = this.plan;
    for (const [statement, turn] of this.#firstTurns) {
      if (turn >= first) this.#firstTurns.delete(statement);
    }

    for (let turn = first; turn < turns.length; turn += 1) {
      for (const packet of turns[turn].sent) {
        const { from, to, payload } = game.table.messages[packet.message];
        const text = packetText(payload, this.#display);
        const statement = `${from} ${to} ${text}`;

        const isRoutine = this.#firstTurns.has(statement);
        if (!isRoutine) this.#firstTurns.set(statement, turn);
        this.#details.set(packet, { sentAt: times[turn], text, isRoutine });
      }
    }
  }
}
