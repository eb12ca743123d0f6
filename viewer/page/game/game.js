// The rules of a game, which looks up the effect of every move in its table.
//
// Throughout this folder, `node` is an index into the table's nodes, while `id` is the number by
// which the nodes know each other. A *host* is one state of one node (table.js).

/** @import {Payload} from '../text/summaries.js' */
/** @import {Entry, Table} from './table.js' */
import { present, range } from '../util/lists.js';
import { compilePatterns, parseMoveName } from './move_names.js';

/**
 * One copy of a message in flight. Packets are compared by identity.
 * @typedef {{message: number, copyOf?: Packet}} Packet
 */

/**
 * The state of the whole system between two moves.
 * @typedef {object} Position
 * @property {number[]} hosts each node's state, as an index into the table's hosts
 * @property {Packet[]} flight the packets in flight, in the order in which they were sent
 * @property {number[]} budgetsLeft how many moves remain of each budget
 */

/**
 * @typedef {object} Move
 * @property {string} name see move_names.js
 * @property {string} verb the first word of the name, such as "deliver" or "crash"
 * @property {number[]} costs the budgets that it is charged to
 * @property {number} [node] the node that it affects
 * @property {Packet} [packet] what it delivers, loses or duplicates
 * @property {Payload} [payload] its message, timer or input
 * @property {string} [row] the key of its row, if it runs a handler or crashes a node
 * @property {number} [entry] the only entry of any other move
 */

/**
 * A move that has been made.
 * @typedef {object} Turn
 * @property {Move} move
 * @property {Entry[]} entries
 * @property {Packet[]} sent
 * @property {Position} position the position afterward
 */

/** @template {Table} [T=Table] */
export class Game {
  /** @type {Map<string, number[]>} caches #costsOf() */
  #costs = new Map();
  #budgetPatterns;

  /** @param {T} table */
  constructor(table) {
    this.table = table;
    this.nodes = table.nodes.map(({ id }) => id);
    this.#budgetPatterns = table.budgets.map(({ patterns }) => compilePatterns(patterns));
    this.hasCrashes = this.nodes.some((id) => !this.isForbidden(`crash.${id}`));

    // The opening moves cost nothing, so we make them with unlimited budgets.
    const hosts = range(this.nodes.length);
    const unlimited = table.budgets.map(() => Infinity);
    /** The turns that come before the player's first one, beginning with each node's start. */
    this.prelude = this.follow({ hosts, flight: [], budgetsLeft: unlimited }, table.begin);

    const lastOfPrelude = this.prelude[this.prelude.length - 1];
    const budgetsLeft = table.budgets.map(({ count }) => count);
    /** @type {Position} */
    this.start = { ...lastOfPrelude.position, budgetsLeft };
  }

  /**
   * Returns what the move does to its node, or undefined if it affects only the network.
   * @param {Move} move
   */
  rowOf({ row }) {
    return row === undefined ? undefined : this.table.rows[row];
  }

  /**
   * Whether the player may never make this move.
   * @param {string} name
   */
  isForbidden(name) {
    return this.#costsOf(name).some((budget) => this.table.budgets[budget].count === 0);
  }

  /**
   * A puzzle hides the messages that the player isn't allowed to deliver.
   * @param {{message?: number}} sent a packet or an entry
   */
  isHidden({ message }) {
    return message !== undefined && this.isForbidden(`deliver${this.table.messages[message].name}`);
  }

  /**
   * @param {Position} position
   * @param {Move} move
   */
  canAfford({ budgetsLeft }, { costs }) {
    return costs.every((budget) => budgetsLeft[budget] > 0);
  }

  /**
   * Returns all moves, whatever they cost.
   * @param {Position} position
   * @returns {Move[]}
   */
  moves(position) {
    const { hosts, other_moves: others = [] } = this.table;
    const movesOfNodes = position.hosts.flatMap((host, node) =>
      hosts[host].moves.map(({ name, payload }) =>
        this.#createMove(name, { node, payload, row: `${host} ${name}` }),
      ),
    );

    return [
      ...movesOfNodes,
      ...this.#movesOfPackets(position),
      ...others.map(({ name, entry }) => this.#createMove(name, { entry })),
    ];
  }

  /**
   * Returns the moves that the page offers, although their budgets may be used up.
   * @param {Position} position
   */
  visibleMoves(position) {
    return this.moves(position).filter(
      ({ name, packet }) => !this.isForbidden(name) && !(packet && this.isHidden(packet)),
    );
  }

  /**
   * Returns the variants of a move in which the node crashes in the middle of the handler, each
   * with the effect that the crash prevents.
   * @param {Move} move
   */
  crashesWithin(move) {
    const row = this.rowOf(move);
    if (!row) return [];

    return row.crash_points.map(({ effects, next }) => ({
      move: this.#withCrash(move, `!${effects}`),
      prevented: this.table.entries[row.entries[next]],
    }));
  }

  /**
   * Returns the move with this name, or undefined if it isn't possible.
   * @param {Position} position
   * @param {string} name
   */
  findMove(position, name) {
    const { time, base, variation, crash } = parseMoveName(name);
    const plain = this.moves(position).find((move) => move.name === base);
    if (!plain) return undefined;

    const row = plain.row && plain.row + variation;
    const varied = { ...plain, name: time + base + variation, row };
    const move = crash ? this.#withCrash(varied, crash) : varied;

    // The table has rows only for the variations and crashes that can happen.
    const isKnown = move.row === undefined || move.row in this.table.rows;
    return isKnown ? move : undefined;
  }

  /**
   * Makes a move, without changing the position from which it starts.
   * @param {Position} position
   * @param {Move} move
   * @returns {Turn}
   */
  make({ hosts, flight, budgetsLeft }, move) {
    const { verb, node, packet, costs } = move;
    const row = this.rowOf(move);
    const entryIndexes = row?.entries ?? present([move.entry]);
    const entries = entryIndexes.map((index) => this.table.entries[index]);

    const isCopy = packet !== undefined && verb === 'duplicate';
    const sent = isCopy ? [{ message: packet.message, copyOf: packet }] : packetsSentIn(entries);
    const remaining = isCopy ? flight : flight.filter((other) => other !== packet);

    const position = {
      hosts: row && node !== undefined ? hosts.with(node, row.host) : hosts,
      flight: [...remaining, ...sent],
      budgetsLeft: budgetsLeft.map((count, budget) => (costs.includes(budget) ? count - 1 : count)),
    };
    return { move, entries, sent, position };
  }

  /**
   * Makes the named moves, up to the first one that is impossible.
   * @param {Position} start
   * @param {string[]} names
   */
  follow(start, names) {
    /** @type {Turn[]} */
    const turns = [];
    for (const name of names) {
      const position = turns.at(-1)?.position ?? start;
      const move = this.findMove(position, name);
      if (!move || !this.canAfford(position, move)) break;
      turns.push(this.make(position, move));
    }
    return turns;
  }

  /**
   * Returns the moves that deliver, duplicate or lose each packet.
   * @param {Position} position
   */
  #movesOfPackets({ hosts, flight }) {
    /** @type {Map<string, number>} */
    const counts = new Map();

    return flight.flatMap((packet) => {
      const { to: node, name, payload, lose, duplicate } = this.table.messages[packet.message];

      // Packets with the same name are numbered from the second one on.
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      const suffix = count > 1 ? `${name}.${count}` : name;

      const faults = [
        this.#createMove(`duplicate${suffix}`, { node, packet, entry: duplicate }),
        this.#createMove(`lose${suffix}`, { node, packet, entry: lose }),
      ];
      if (!this.table.hosts[hosts[node]].is_up) return faults;

      const row = `${hosts[node]} ${packet.message}`;
      return [this.#createMove(`deliver${suffix}`, { node, packet, payload, row }), ...faults];
    });
  }

  /**
   * @param {string} name
   * @param {Partial<Move>} details
   * @returns {Move}
   */
  #createMove(name, details) {
    const [verb] = name.split('.', 1);
    return { name, verb, costs: this.#costsOf(name), ...details };
  }

  /**
   * Returns the variant of a move in which its node crashes, which also costs a crash.
   * @param {Move} move
   * @param {string} crash the suffix of the name, such as "!2"
   * @returns {Move}
   */
  #withCrash(move, crash) {
    const costs = [...move.costs, ...this.#costsOf(`crash.${this.nodes[move.node ?? 0]}`)];
    return { ...move, name: move.name + crash, row: move.row && move.row + crash, costs };
  }

  /**
   * A move is charged to the first budget that matches its name, and is free if none does.
   * @param {string} name
   */
  #costsOf(name) {
    const known = this.#costs.get(name);
    if (known) return known;

    const budget = this.#budgetPatterns.findIndex((pattern) => pattern.test(name));
    const costs = budget >= 0 ? [budget] : [];
    this.#costs.set(name, costs);
    return costs;
  }
}

/**
 * @param {Entry[]} entries
 * @returns {Packet[]}
 */
function packetsSentIn(entries) {
  return entries.flatMap(({ message }) => (message === undefined ? [] : [{ message }]));
}
