// Has the server play a live game (tools/student/play/live.h), and keeps the latest result as the
// *plan*. While the game runs, the plan extends a few dozen moves beyond those on the screen.

/** @import {Session} from './session.js' */
/** @import {Traffic} from './traffic.js' */
import { namesOf } from '../match.js';

/** A request lists all moves, and the server accepts a megabyte. */
export const maxMoves = 20_000;

/** How much of the game's time each request adds to the plan. */
const planAheadMs = 10_000;

/** We extend the plan once less than both of these remain of it. */
const planReserve = { ms: 5000, moves: 30 };

export class Planner {
  #isPlanning = false;
  #session;
  #traffic;
  #onFailure;

  /**
   * @param {Session} session
   * @param {Traffic} traffic gets each new plan
   * @param {(message: string) => void} onFailure called if a request fails
   */
  constructor(session, traffic, onFailure) {
    this.#session = session;
    this.#traffic = traffic;
    this.#onFailure = onFailure;
  }

  /** Whether any moves can follow those of the plan. */
  get canContinue() {
    const { turns, verdict } = this.#traffic.plan;
    return verdict === '' && turns.length < maxMoves;
  }

  /**
   * Plays the named moves. Returns null if the request has failed or has become obsolete.
   * @param {string[]} names
   */
  async play(names) {
    try {
      const snapshot = await this.#session.play(names);
      if (snapshot) this.#traffic.setPlan(snapshot);
      return snapshot;
    } catch (error) {
      this.#onFailure(error instanceof Error ? error.message : String(error));
      return null;
    }
  }

  /**
   * Plays ahead after the named moves. Returns whether there is a new plan.
   * @param {string[]} names
   * @param {number} now the game's time in milliseconds
   */
  async playAhead(names, now) {
    this.#isPlanning = true;
    const plan = await this.play([...names, `run.${Math.ceil(now + planAheadMs)}`]);
    this.#isPlanning = false;
    return plan !== null;
  }

  /**
   * Like play(), but lets the game continue up to the deadline, or for as long as it can.
   * @param {string[]} names
   * @param {number} deadline in the game's milliseconds
   */
  async playUntil(names, deadline) {
    // Each request makes a limited number of moves.
    let plan = await this.play([...names, `run.${deadline}`]);
    while (plan && plan.end < deadline && this.canContinue) {
      plan = await this.play([...namesOf(plan.turns), `run.${deadline}`]);
    }
    return plan;
  }

  /**
   * Asks for more moves if the plan is about to run out.
   * @param {number} turnCount how many of the plan's turns have been shown
   * @param {number} now the game's time in milliseconds
   */
  async extend(turnCount, now) {
    const { turns, end } = this.#traffic.plan;
    const isRunningOut = turns.length - turnCount < planReserve.moves && end - now < planReserve.ms;
    if (isRunningOut && !this.#isPlanning) await this.playAhead(namesOf(turns), now);
  }
}
