// A player who makes random requests of every kind that a page can make.

/** @import {LiveTable} from '../../../../viewer/page/game/table.js' */

const maxUndoneMoves = 5;
const maxRunMs = 400;

/** Old moves are rarely possible, so we choose among the latest that a table has offered. */
const recentMoves = 12;

export class RandomPlayer {
  /** @type {string[]} */
  #madeMoves = [];
  #nowMs = 0;
  /** @type {string[]} */
  #offeredMoves = [];
  /** @type {string[]} faults and waits, which are possible at almost any time */
  #otherMoves = [];
  /** @type {string[]} */
  #forbiddenVerbs = [];
  #state;

  /** @param {number} seed a positive integer */
  constructor(seed) {
    this.#state = seed;
  }

  /** @param {LiveTable} table the response to our last request, which may be a supplement */
  observe({ moves, now_ms, hosts, messages, other_moves = [], budgets }) {
    this.#madeMoves = moves;
    this.#nowMs = now_ms;
    this.#otherMoves = other_moves.map(({ name }) => name);
    this.#forbiddenVerbs = budgets.flatMap(({ patterns }) => patterns.map(verbOf));

    const ofHosts = (hosts ?? []).flatMap((host) => host.moves ?? []).map(({ name }) => name);
    const ofMessages = Object.values(messages ?? {}).map(
      ({ name }) => this.#choose(['deliver', 'lose', 'duplicate']) + name,
    );
    const allowed = [...ofHosts, ...ofMessages].filter((name) => this.#allows(verbOf(name)));
    this.#offeredMoves.push(...allowed);
  }

  /** Returns all moves of the next request. The last one may be impossible. */
  nextRequest() {
    const action = this.#choose(['undo', 'other', 'input', 'input', 'run', 'run', 'move', 'move']);
    const made = this.#madeMoves;

    switch (action) {
      case 'undo':
        return made.slice(0, -1 - this.#below(maxUndoneMoves));
      case 'other':
        return [...made, this.#choose(this.#otherMoves)];
      case 'input':
        return [...made, ...this.#recentMove((name) => verbOf(name) === 'input')];
      case 'run':
        return [...made, `run.${this.#nowMs + 1 + this.#below(maxRunMs)}`];
      default:
        return [...made, ...this.#recentMove(() => true)];
    }
  }

  /**
   * Returns one move, or none if no move of this kind has been offered.
   * @param {(name: string) => boolean} isWanted
   */
  #recentMove(isWanted) {
    const candidates = this.#offeredMoves.filter(isWanted).slice(-recentMoves);
    if (candidates.length === 0) return [];

    const suffix = this.#choose(['', '', '', '~1', this.#allows('crash') ? '!1' : '']);
    return [this.#choose(candidates) + suffix];
  }

  /** @param {string} verb */
  #allows(verb) {
    return !this.#forbiddenVerbs.includes(verb);
  }

  /** @param {string[]} options */
  #choose(options) {
    return options[this.#below(options.length)];
  }

  /**
   * Math.random() can't be seeded, so this is the generator of std::minstd_rand.
   * @param {number} limit
   */
  #below(limit) {
    this.#state = (this.#state * 48_271) % 2_147_483_647;
    return this.#state % limit;
  }
}

/** @param {string} name */
function verbOf(name) {
  return name.split('.')[0];
}
