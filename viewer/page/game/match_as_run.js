// Converts a match into a run that the space-time diagram can draw, with one move per unit of time.

/** @import {RunEvent} from '../run/events.js' */
/** @import {NodeInterval, RecordedOutage, RecordedRole} from '../run/recording.js' */
/** @import {Game, Packet, Turn} from './game.js' */
/** @import {Match} from './match.js' */
import { roleText } from '../run/roles.js';
import { Run } from '../run/run.js';
import { createHead } from '../run/trace.js';
import { eventsOfTurn } from './match.js';
import { VectorClocks } from './vector_clocks.js';

/**
 * Returns a new run with the events of all turns, including those of the prelude.
 * @param {Match} match
 */
export function matchAsRun({ game, turns }) {
  const all = [...game.prelude, ...turns];
  const builder = new RunBuilder(game, all);

  // The player's first move is at time 1, and the prelude comes before that. It begins with a turn
  // for the start of each node, all of which share one instant.
  const lastStart = game.nodes.length - 1;
  for (const [index, turn] of all.entries()) {
    const instant = Math.max(index, lastStart);
    builder.addTurn(turn, instant - game.prelude.length + 1);
  }

  const { events, clocks, outages, roles } = builder;
  const head = createHead({ world: 'game', nodes: game.nodes, end: turns.length + 1 });
  const data = {
    clocks: clocks.ofEvents,
    outages,
    roles,
    timers: [],
    internal: [],
    decisive: 0,
    exports: {},
    marks: { effects: [], unexplained: 0, why: '', tour: [] },
  };
  return new Run({ head, events }, data);
}

/** Collects what C++ would have recorded about the same moves. */
class RunBuilder {
  /** @type {RunEvent[]} */
  events = [];
  /** @type {RecordedOutage[]} */
  outages = [];
  /** @type {RecordedRole[]} */
  roles = [];

  /** @type {Map<Packet, RunEvent>} */
  #sends = new Map();
  #game;
  #usedPackets;

  /**
   * @param {Game} game
   * @param {Turn[]} turns
   */
  constructor(game, turns) {
    this.#game = game;
    this.clocks = new VectorClocks(game.nodes);

    // A hidden message appears in the diagram only if some turn delivers or duplicates it.
    const uses = turns.filter(({ move }) => move.verb !== 'lose');
    this.#usedPackets = new Set(uses.map(({ move }) => move.packet));
  }

  /**
   * @param {Turn} turn
   * @param {number} at
   */
  addTurn(turn, at) {
    const { move, entries, sent } = turn;
    const send = move.packet && this.#sends.get(originalOf(move.packet));
    if (move.packet && !send) return; // the message is hidden

    const [handler, ...effects] = eventsOfTurn(this.#game, turn);
    handler.id = send?.id ?? 0;
    this.#add(handler, at, send);

    // Each event comes from one entry. The entries that have a message match `sent` in order.
    const [, ...effectEntries] = entries;
    const packets = [...sent];
    for (const [index, effect] of effects.entries()) {
      const isSend = effectEntries[index].message !== undefined;
      const packet = isSend ? packets.shift() : undefined;
      if (packet) {
        this.#addSend(effect, at, packet);
      } else {
        this.#add(effect, at);
      }
    }

    this.#updateIntervals(turn, handler);
  }

  /**
   * @param {RunEvent} send
   * @param {number} at
   * @param {Packet} packet
   */
  #addSend(send, at, packet) {
    if (this.#game.isHidden(packet) && !this.#usedPackets.has(packet)) return;

    send.id = this.#sends.size + 1;
    this.#sends.set(packet, send);
    this.#add(send, at);
  }

  /**
   * @param {RunEvent} event
   * @param {number} at
   * @param {RunEvent} [send] the send of the message that the event is about
   */
  #add(event, at, send) {
    event.index = this.events.length;
    event.at = at;
    this.events.push(event);
    this.clocks.add(event, send);
  }

  /**
   * Ends the node's role or outage if the turn has changed it, and begins the next one.
   * @param {Turn} turn
   * @param {RunEvent} handler
   */
  #updateIntervals({ move, position }, handler) {
    if (!move.row || move.node === undefined) return;

    const { role, is_up: isUp } = this.#game.table.hosts[position.hosts[move.node]];

    // Intervals count events from 1. A change normally takes effect with the turn's first event,
    // but a node goes down only with the last, so that it is still up for whatever it did before.
    const firstOfTurn = handler.index + 1;
    const lastOfTurn = this.events.length;
    const boundary = isUp ? firstOfTurn : lastOfTurn;
    const interval = { node: handler.node, from: boundary, to: Infinity };

    const outage = openInterval(this.outages, handler.node);
    if (outage && isUp) outage.to = boundary;
    if (!outage && !isUp) this.outages.push({ ...interval, is_down: true });

    const oldRole = openInterval(this.roles, handler.node);
    const keepsRole = oldRole && role && roleText(oldRole) === roleText(role);
    if (keepsRole) return;

    if (oldRole) oldRole.to = boundary;
    if (role) this.roles.push({ ...interval, ...role });
  }
}

/**
 * Returns the node's interval that hasn't ended yet, if it has one.
 * @template {NodeInterval} Interval
 * @param {Interval[]} intervals
 * @param {number} id
 */
function openInterval(intervals, id) {
  return intervals.findLast(({ node, to }) => node === id && to === Infinity);
}

/**
 * @param {Packet} packet
 * @returns {Packet}
 */
function originalOf(packet) {
  return packet.copyOf ? originalOf(packet.copyOf) : packet;
}
