// A live game, which runs real nodes and can play by itself.
//
// While it runs, we reveal the moves of the plan (planner.js) as their time comes. When the player
// interferes, we discard the rest and ask for a new plan.

/** @import {Part} from '../../part.js' */
/** @import {Packet, Turn} from '../game.js' */
/** @import {Session, Snapshot} from './session.js' */
import { setShowingScene } from '../../viewer/mode.js';
import { displayOfGame, GameView } from '../game_view.js';
import { Match, namesOf } from '../match.js';
import { storeMovesInAddress } from '../move_names.js';
import { ClockControls } from './clock_controls.js';
import { commentOn } from './commentary.js';
import { maxMoves, Planner } from './planner.js';
import { TaskList } from './task_list.js';
import { Traffic } from './traffic.js';

const tooLongNotice = `A game runs by itself for ${maxMoves} moves. Continue by hand, or start again.`;

/** A hidden tab gets no frames, and shouldn't catch up afterward. */
const maxFrameMs = 100;

/** The game slows down while the pointer is on a message, so that the player can click it. */
const hoverSlowdown = 8;

export class LivePage {
  isRunning = false;
  /** While this is set, the clock of a running game stands still. */
  isOutOfSight = false;
  /** Whether the game has no moves but those that it has made by itself. */
  isUntouched = true;
  /** The moves that the player wants. They are ahead of the match while a request is pending. */
  #wantedMoves = /** @type {string[]} */ ([]);
  #isOver = false;
  #tasks = new TaskList(() => this.startAgain());
  #planner;

  /**
   * @param {Session} session
   * @param {Snapshot} first
   * @param {Part} part
   */
  constructor(session, first, part) {
    const display = displayOfGame(first.game, part, 'live game');
    this.session = session;
    this.traffic = new Traffic(first, display);
    this.match = new Match(first.game);
    this.#planner = new Planner(session, this.traffic, (message) => this.#showFailure(message));

    this.controls = new ClockControls({
      toggle: () => (this.isRunning ? this.stop() : this.run(this.#wantedMoves)),
      step: () => this.step(),
      heal: () => this.play(...this.#isolatedNodes.map((id) => `reconnect.${id}`)),
    });

    document.body.classList.add('live');
    this.view = new GameView(this.match, display, {
      go: (names) => this.go(names),
      play: (name) => this.play(name),
      startAgain: () => this.startAgain(),
      clickVerb: 'lose',
      shortcuts: [],
      controls: this.controls.box,
    });
    this.#showStopped(first, 0);
  }

  /** The game's time in milliseconds. */
  get now() {
    return this.view.stage.now;
  }

  /** Whether the page is showing a violation. */
  get isOver() {
    return this.#isOver;
  }

  /** Whether the page is showing a violation, or damage that no invariant reports. */
  get showsHarm() {
    return this.#isOver || this.#tasks.harm !== undefined;
  }

  /**
   * Shows the game after the named moves, with its clock stopped.
   * @param {string[]} names
   * @param {number} now the clock stops at this time, unless the last move is later
   */
  async go(names, now = 0) {
    this.#halt();
    this.#setWantedMoves(names);

    const snapshot = await this.#planner.play(names);
    if (!snapshot) return;
    this.#showStopped(snapshot, now);
    this.view.reportImpossibleMove(names);
  }

  /**
   * Makes moves at the current time.
   * @param {...string} moves
   */
  play(...moves) {
    const hasTimePassed = this.isRunning || this.now > this.traffic.plan.end;
    const prefix = hasTimePassed ? `${Math.floor(this.now)}:` : '';
    const names = [...this.#wantedMoves, ...moves.map((name) => prefix + name)];
    return this.isRunning ? this.run(names) : this.go(names);
  }

  /**
   * Lets the game continue by itself after the named moves.
   * @param {string[]} names
   */
  async run(names) {
    this.#halt();
    this.#setWantedMoves(names);
    this.#setRunning(true);
    setShowingScene(true);

    if (!(await this.#planner.playAhead(names, this.now))) return;
    this.view.stage.showCards({ isOver: false, isRunning: true });
    this.view.stage.animator.loop((elapsedMs) => {
      if (!this.isOutOfSight) this.advance(Math.min(elapsedMs, maxFrameMs) * this.#pace());
    });
  }

  stop() {
    return this.go(this.#wantedMoves, this.now);
  }

  /** Plays up to the next instant at which a message leaves or arrives, and stops there. */
  async step() {
    const madeCount = this.#wantedMoves.length;
    this.#halt();
    if (!(await this.#planner.playAhead(this.#wantedMoves, this.now))) return;

    const { turns, times, end } = this.traffic.plan;
    const next = turns.findIndex((turn, index) => index >= madeCount && hasTraffic(turn));
    const time = next >= 0 ? times[next] : end;

    const made = turns.slice(0, this.traffic.turnCountAt(time));
    await this.go(namesOf(made), time);
  }

  /**
   * Lets the game play itself for this long, and shows it stopped at the end.
   * @param {number} durationMs
   */
  async wait(durationMs) {
    const deadline = Math.ceil(this.now + durationMs);
    this.#halt();

    const plan = await this.#planner.playUntil(this.#wantedMoves, deadline);
    if (plan) await this.go(namesOf(plan.turns), plan.end);
  }

  async startAgain() {
    const wasRunning = this.isRunning;
    await this.go([]);
    if (wasRunning) await this.run([]);
  }

  /**
   * Makes the same moves again after the nodes' code has changed. If one of them has become
   * impossible, the game stops before it.
   */
  async replay() {
    const { isRunning: wasRunning, now } = this;
    const names = this.#wantedMoves;
    await this.go(names);

    const isUnchanged = this.match.turns.length === names.length && !this.#isOver;
    if (isUnchanged) this.view.stage.now = Math.max(now, this.now);

    // Stopping also removes the impossible moves from the address.
    if (isUnchanged && wasRunning) {
      await this.run(names);
    } else {
      await this.stop();
    }
  }

  /**
   * Advances a running game, but not past the next send, at which the pace may change.
   * @param {number} elapsedMs in the game's time
   */
  async advance(elapsedMs) {
    const { traffic, view } = this;
    const now = Math.min(this.now + elapsedMs, traffic.nextSendAfter(this.now), traffic.plan.end);
    const turnCount = traffic.turnCountAt(now);

    view.stage.now = now;
    this.#reveal(turnCount);
    this.#showControls();

    const packets = traffic.packetsAt(this.match, now, (packet) => this.#drop(packet));
    const notes = view.stage.notesOn(traffic.recentTurns(now));
    view.stage.drawNetwork(packets, notes, { isMoving: true });

    await this.#extendOrFinishPlan(turnCount);
  }

  /**
   * Asks for more moves before the plan runs out, or stops at its end if there can be no more.
   * @param {number} turnCount how many of the plan's turns have been shown
   */
  async #extendOrFinishPlan(turnCount) {
    if (this.#planner.canContinue) {
      await this.#planner.extend(turnCount, this.now);
      return;
    }

    const { turns, verdict } = this.traffic.plan;
    if (turnCount < turns.length) return;

    await this.stop();
    if (!verdict) this.view.say(tooLongNotice);
  }

  get #isolatedNodes() {
    return this.match.game.nodes.filter((id) => this.match.isIsolated(id));
  }

  /** Returns the game's milliseconds per real one. */
  #pace() {
    const { box } = this.view.stage.scene;
    if (box.querySelector('.clickable:active')) return 0;

    const slowdown = box.querySelector('.clickable:hover') ? hoverSlowdown : 1;
    const pace = this.traffic.paceAt(this.match.position.flight, this.now);
    return (this.controls.speed * pace) / slowdown;
  }

  /** @param {Packet} packet */
  #drop(packet) {
    // A move's name refers to the position on the screen, which a pending move is about to change.
    const isUpToDate = this.#wantedMoves.length === this.match.turns.length;
    const move = this.view.moveForClickOn(packet);
    if (move && isUpToDate) this.play(move.name);
  }

  /** @param {string[]} names */
  #setWantedMoves(names) {
    this.#wantedMoves = names;
    this.isUntouched = names.length === 0;
    storeMovesInAddress(names);
  }

  /** Stops the clock, and abandons any pending request. */
  #halt() {
    this.view.stage.animator.stop();
    this.session.cancel();
    this.isRunning = false;
  }

  /** @param {boolean} isRunning */
  #setRunning(isRunning) {
    this.isRunning = isRunning;
    this.view.setRunning(isRunning);
    this.#showControls();
  }

  /** @param {string} message */
  #showFailure(message) {
    this.#halt();
    this.#setRunning(false);
    this.view.say(message);
  }

  /**
   * Makes the match reflect the plan's first turns. Returns whether that has changed anything.
   * @param {number} count
   */
  #adoptTurns(count) {
    const { game, turns } = this.traffic.plan;
    if (this.match.game === game && this.match.turns.at(-1) === turns[count - 1]) return false;

    // The game is a new one if the server has been restarted, or a rule has been switched.
    if (this.match.game !== game) this.match = new Match(game);
    this.match.setTurns(turns.slice(0, count));
    this.view.stage.match = this.match;
    return true;
  }

  /**
   * Shows the position of a running game after this many of the plan's turns.
   * @param {number} count
   */
  #reveal(count) {
    if (!this.#adoptTurns(count)) return;

    this.#wantedMoves = this.match.names;
    this.view.stage.showCards({ isOver: false, isRunning: true });
    this.#showTask();
  }

  /**
   * @param {Snapshot} snapshot
   * @param {number} now
   */
  #showStopped(snapshot, now) {
    this.#adoptTurns(snapshot.turns.length);
    this.#wantedMoves = this.match.names;
    this.#isOver = snapshot.verdict !== '';
    this.view.stage.now = Math.max(now, snapshot.end);

    this.#setRunning(false);
    const { transport } = this.session;
    const page = {
      taskList: this.#tasks.box,
      transport,
      play: this.play.bind(this),
      wait: this.wait.bind(this),
    };
    this.view.show(this.match, commentOn(snapshot, this.view.display, page));
    this.#showTask();
  }

  #showTask() {
    const game = this.traffic.plan.game.table.model;
    this.#tasks.show(this.match, this.view.display, { game, hasFailed: this.#isOver });
  }

  #showControls() {
    const canHeal = this.#isolatedNodes.length > 0;
    this.controls.show({
      nowMs: this.now,
      isRunning: this.isRunning,
      isOver: this.#isOver,
      canHeal,
    });
  }
}

/**
 * Whether a message leaves or arrives in this turn.
 * @param {Turn} turn
 */
function hasTraffic({ move, sent }) {
  return move.packet !== undefined || sent.length > 0;
}
