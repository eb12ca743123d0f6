// A game in progress: the turns so far, and the events that they have produced.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Fault} from '../scene/card_content.js' */
/** @import {Game, Packet, Turn} from './game.js' */
import { EventLog } from '../run/event_log.js';
import { noNode } from '../run/events.js';
import { Moment } from '../topics/moment.js';
import { eventOfEntry } from './table.js';

export class Match {
  /** @type {Turn[]} the player's turns */
  turns = [];
  /** @type {{turn: Turn, firstEvent: number}[]} what the log reflects, including the prelude */
  #logged = [];
  /** @type {WeakMap<Packet, number>} the `id` that the events of each packet share */
  #messageIds = new WeakMap();

  /** @param {Game} game */
  constructor(game) {
    this.game = game;
    this.log = new EventLog(game.nodes);
    this.setTurns([]);
  }

  /** The names of the player's moves. */
  get names() {
    return namesOf(this.turns);
  }

  get position() {
    return this.positionBefore(this.turns.length);
  }

  /** The indexes of the log's last event, and of the last one before the latest turn. */
  get period() {
    const last = this.log.events.length - 1;
    const latest = this.turns.length > 0 ? this.#logged.at(-1) : undefined;
    return { last, since: latest ? latest.firstEvent - 1 : last };
  }

  /**
   * Replaces the player's turns. Only the end of the log is updated, so that a move costs the same
   * in a long game as in a short one.
   * @param {Turn[]} turns
   */
  setTurns(turns) {
    this.turns = turns;
    const all = [...this.game.prelude, ...turns];

    const keptCount = this.#logged.findLastIndex(({ turn }, index) => turn === all[index]) + 1;
    const [firstDropped] = this.#logged.splice(keptCount);
    if (firstDropped) this.log.truncate(firstDropped.firstEvent);

    for (const turn of all.slice(keptCount)) this.#record(turn);
  }

  /** @param {number} turnIndex */
  positionBefore(turnIndex) {
    return this.turns[turnIndex - 1]?.position ?? this.game.start;
  }

  /**
   * Returns the node's current state.
   * @param {number} node
   */
  hostOf(node) {
    return this.game.table.hosts[this.position.hosts[node]];
  }

  /**
   * @param {number} node
   * @returns {Fault}
   */
  faultOf(node) {
    const id = this.game.nodes[node];
    if (!this.hostOf(node).is_up) return 'down';
    if (this.isPaused(id)) return 'paused';
    return this.isIsolated(id) ? 'isolated' : '';
  }

  /** @param {number} id */
  isIsolated(id) {
    return this.#isSwitchedOn(id, 'isolate', 'reconnect');
  }

  /** @param {number} id */
  isPaused(id) {
    return this.#isSwitchedOn(id, 'pause', 'resume');
  }

  /**
   * Returns the current position in the form that topics take, seen from no node in particular.
   * @param {Display} display
   */
  moment(display) {
    return new Moment(this.log, display, this.period.last, noNode);
  }

  /**
   * Whether the node's latest move with one of these two verbs has the verb `on`.
   * @param {number} id
   * @param {string} on
   * @param {string} off
   */
  #isSwitchedOn(id, on, off) {
    const switches = this.log.find([`note ${on}`, `note ${off}`], Infinity);
    return switches.findLast(({ node }) => node === id)?.name === on;
  }

  /** @param {Turn} turn */
  #record(turn) {
    const firstEvent = this.log.events.length;
    this.#logged.push({ turn, firstEvent });

    const events = eventsOfTurn(this.game, turn);
    this.#identifyMessages(turn, events, firstEvent);

    for (const event of events) {
      event.index = this.log.events.length;

      // Topics look for the start of a write, which in a game is also its end.
      if (event.kind === 'durable') event.kind = 'persist';
      this.log.append(event);
    }
  }

  /**
   * Gives all events of a message the same `id`, as a trace does. We use the number of its send.
   * @param {Turn} turn
   * @param {RunEvent[]} events one for each of the turn's entries
   * @param {number} firstEvent
   */
  #identifyMessages({ move, entries, sent }, events, firstEvent) {
    const [cause] = events;
    if (move.packet) cause.id = this.#messageIds.get(move.packet) ?? 0;

    const sends = [...entries.keys()].filter((position) => entries[position].message !== undefined);
    for (const position of sends) events[position].id = firstEvent + position + 1;

    for (const [count, packet] of sent.entries()) {
      this.#messageIds.set(packet, packet.copyOf ? cause.id : events[sends[count]].id);
    }
  }
}

/**
 * Returns the names of the turns' moves.
 * @param {Turn[]} turns
 */
export function namesOf(turns) {
  return turns.map(({ move }) => move.name);
}

/**
 * Returns an event for each of the turn's entries. They have no index or time yet.
 * @param {Game} game
 * @param {Turn} turn
 * @returns {RunEvent[]}
 */
export function eventsOfTurn({ table }, { move, entries, position }) {
  const { row, node, packet } = move;
  const [first, ...effects] = entries;

  const hasChangedNode = row !== undefined && node !== undefined;
  const view = hasChangedNode ? table.hosts[position.hosts[node]].view : '';
  const name = packet ? table.messages[packet.message].payload.name : first.name;
  const cause = eventOfEntry(first, { name }, view);
  return [cause, ...effects.map((effect) => eventOfEntry(effect, { cause }))];
}
