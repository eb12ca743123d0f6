// Keeps the table of a live game up to date. A response usually supplements the previous one, so a
// move costs the same however long the game has been going on.

/** @import {Turn} from '../game.js' */
/** @import {LiveTable} from '../table.js' */
import { Game } from '../game.js';

/**
 * Hides where the nodes run, which is either in ./lab play or inside this page.
 * @typedef {object} Transport
 * @property {(moves: string[], version: string) => Promise<LiveTable>} requestTable runs the nodes
 *   through these moves. If `version` is that of the previous table, the result is only a supplement
 *   to it. Rejects with a message for the player.
 * @property {(name: string) => string} addressOfGame where to find another of the part's games
 */

/**
 * The state of the game after one response. Later responses don't change it.
 * @typedef {object} Snapshot
 * @property {Game<LiveTable>} game
 * @property {Turn[]} turns
 * @property {number[]} times the time of each turn, in the game's milliseconds
 * @property {number} end the time up to which the game has been played
 * @property {string} verdict the violated invariant, or ''
 */

export class Session {
  /** @type {Snapshot | null} */
  latest = null;

  /** @type {Promise<unknown>} settles when all requests so far have been handled */
  idle = Promise.resolve();
  #requestCount = 0;

  /** @param {Transport} transport */
  constructor(transport) {
    this.transport = transport;
  }

  /**
   * Plays the named moves. Requests go out one at a time, and only the newest one matters.
   * @param {string[]} names
   * @returns {Promise<Snapshot | null>} null if the request has become obsolete in the meantime
   */
  play(names) {
    this.cancel();
    const number = this.#requestCount;
    const isObsolete = () => number !== this.#requestCount;

    const result = this.idle.then(async () => {
      if (isObsolete()) return null;

      const knownVersion = this.latest?.game.table.version ?? '';
      const table = await this.transport.requestTable(names, knownVersion);
      this.latest = this.#merge(table, names);
      return isObsolete() ? null : this.latest;
    });

    // The caller handles a failure, which must not keep later requests from going out.
    this.idle = result.catch(() => null);
    return result;
  }

  /** Makes all pending requests obsolete. */
  cancel() {
    this.#requestCount += 1;
  }

  /**
   * Combines a response with the previous one, if it supplements that.
   * @param {LiveTable} table
   * @param {string[]} names
   * @returns {Snapshot}
   */
  #merge(table, names) {
    const previous = table.is_supplement ? this.latest : null;
    if (previous) addSupplement(previous.game.table, table);
    const game = previous?.game ?? new Game(table);

    // The server keeps the turns that we have named again. All later ones have new hosts, even if
    // it has made the same moves once more.
    const oldTurns = previous?.turns ?? [];
    const firstChange = oldTurns.findIndex(({ move }, index) => move.name !== names[index]);
    const kept = firstChange < 0 ? oldTurns : oldTurns.slice(0, firstChange);

    const lastKeptPosition = kept.at(-1)?.position ?? game.start;
    const added = game.follow(lastKeptPosition, table.moves.slice(kept.length));

    const { times, now_ms: end, verdict } = table;
    return { game, turns: [...kept, ...added], times, end, verdict };
  }
}

/**
 * Extends the table in place. The supplement's other fields replace those of the table.
 * @param {LiveTable} table
 * @param {Partial<LiveTable>} supplement
 */
function addSupplement(table, { hosts = [], entries = [], messages, rows, ...replaced }) {
  for (const host of hosts) table.hosts.push(host);
  for (const entry of entries) table.entries.push(entry);

  // A table has no messages until the first one is sent.
  table.messages = Object.assign(table.messages ?? {}, messages);
  Object.assign(table.rows, rows);
  Object.assign(table, replaced);
}
