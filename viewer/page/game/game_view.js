// The page that puzzles and live games have in common. It shows a match, and reports what the
// player wants to its controller.

/** @import {Display} from '../display.js' */
/** @import {Part} from '../part.js' */
/** @import {Child} from '../util/dom.js' */
/** @import {Shortcut} from '../viewer/shortcuts.js' */
/** @import {Game, Move, Packet} from './game.js' */
/** @import {Match} from './match.js' */
import { createDisplay } from '../display.js';
import { Names } from '../text/names.js';
import { linkToLesson } from '../text/prose.js';
import { announce, byId, element, findAll, onNewWidth, setChildren } from '../util/dom.js';
import { isShowingScene, setShowingScene } from '../viewer/mode.js';
import { GameDiagram } from './game_diagram.js';
import { listenToGameKeys } from './game_keys.js';
import { GameScene } from './game_scene.js';
import { GameToolbar } from './game_toolbar.js';
import { otherEndings } from './other_endings.js';
import { listOfMoves, storyOfTurn } from './story.js';

/**
 * What a puzzle or a live game does when the player uses the page.
 * @typedef {object} Controller
 * @property {(names: string[]) => unknown} go shows the game after exactly these moves
 * @property {(name: string) => unknown} play adds a move
 * @property {() => unknown} startAgain
 * @property {'deliver' | 'lose'} clickVerb what a click on a message does
 * @property {Shortcut[]} shortcuts the keys that only this kind of game has
 * @property {HTMLElement} [controls] they go above the scene
 */

/**
 * What only the controller can say about a position.
 * @typedef {object} Commentary
 * @property {Child[]} introduction the paragraphs below the title
 * @property {Child[]} tools additional buttons for the toolbar
 * @property {string[]} facts short remarks at the end of the toolbar
 * @property {Child[]} outcome the paragraphs below the moves, such as a verdict
 * @property {boolean} isOver whether the player can make no more moves
 * @property {boolean} offersOtherEndings see other_endings.js
 */

/**
 * Returns the display settings for a game, whose nodes are named after their classes.
 * @param {Game} game
 * @param {Part} part
 * @param {'puzzle' | 'live game'} page
 */
export function displayOfGame({ table }, part, page) {
  const nouns = new Map(table.nodes.map(({ id, class_name }) => [id, part.nounOf(id, class_name)]));
  return createDisplay({ part, page, names: new Names(nouns) });
}

export class GameView {
  board = element('div', { id: 'board' });
  remark = element('div', { class: 'remark', tabindex: -1 });

  #moves = element('div', { class: 'moves' });
  #history = element('div');
  #isOver = false;
  #isRunning = false;
  /** @type {Move[]} the moves that were last shown */
  #shownMoves = [];
  #controller;
  #toolbar;

  /**
   * @param {Match} match
   * @param {Display} display
   * @param {Controller} controller
   */
  constructor(match, display, controller) {
    this.display = display;
    this.#controller = controller;
    this.stage = new GameScene(match, display, ({ name }) => controller.play(name));
    this.diagram = new GameDiagram(match, display, (isOpen) => this.#makeRoomForPanel(isOpen));
    this.#toolbar = new GameToolbar(this, controller, listenToGameKeys(this, controller));

    const { scene, trays } = this.stage;
    const orderedTrays = scene.leftToRight.map((node) => trays[node]);
    setChildren(this.#moves, element('h2', {}, 'Your move'), ...orderedTrays);
    setChildren(
      this.board,
      controller.controls,
      scene.box,
      this.#moves,
      this.remark,
      this.#history,
    );

    document.body.classList.add('game');
    setShowingScene(true);
    byId('panes').before(this.board);
    onNewWidth(this.board, () => this.fit());
  }

  get match() {
    return this.stage.match;
  }

  /**
   * Redraws the whole page for a position.
   * @param {Match} match
   * @param {Commentary} commentary
   */
  show(match, commentary) {
    const focused = document.activeElement;
    const oldMoves = this.#shownMoves;
    const moves = match.turns.map(({ move }) => move);
    const isUndone = moves.length < oldMoves.length;
    const isOneMoveLater = moves.length === oldMoves.length + 1;

    this.#shownMoves = moves;
    this.#isOver = commentary.isOver;
    this.stage.match = match;
    this.diagram.reset(match);

    this.#showHeading(commentary);
    this.#toolbar.show(commentary);
    this.#showOutcome(commentary);
    this.#showHistory();
    this.#showBoard({ isAnimated: isOneMoveLater });

    this.#announceMove({ isUndone });
    this.#restoreFocus(focused, isUndone ? oldMoves.at(-1) : moves.at(-1));
  }

  /**
   * While a live game runs by itself, the page hides whatever describes a single position.
   * @param {boolean} isRunning
   */
  setRunning(isRunning) {
    this.#isRunning = isRunning;
    document.body.classList.toggle('running', isRunning);
  }

  /**
   * Adds a message above the outcome, in place of the previous one.
   * @param {...Child} content
   */
  say(...content) {
    const said = element('div', { class: 'said' }, ...content);
    this.remark.querySelector('.said')?.remove();
    this.remark.prepend(said);
    this.remark.scrollIntoView({ block: 'nearest' });
    announce(spokenText(said));
  }

  /**
   * Explains why fewer moves have been made than the address asked for.
   * @param {string[]} wanted
   */
  reportImpossibleMove(wanted) {
    const madeCount = this.match.turns.length;
    if (wanted.length <= madeCount || this.#isOver) return;
    this.say(`Move ${madeCount + 1} is not possible here: ${wanted[madeCount]}.`);
  }

  undo() {
    return this.#controller.go(this.match.names.slice(0, -1));
  }

  /** Adapts the scene to a new width. */
  fit() {
    this.stage.scene.releaseHeights();
    this.#showScene({ isAnimated: false });
  }

  /**
   * Returns the move that a click on the packet makes, if the player may make it.
   * @param {Packet} packet
   */
  moveForClickOn(packet) {
    const { game, position } = this.match;
    const move = game
      .visibleMoves(position)
      .find((each) => each.packet === packet && each.verb === this.#controller.clickVerb);
    return move && !this.#isOver && game.canAfford(position, move) ? move : undefined;
  }

  /** @param {Commentary} commentary */
  #showHeading({ introduction }) {
    const { title } = this.match.game.table;
    document.title = title;

    const heading = element('h1', {}, title, ' ', linkToLesson(this.display.part));
    setChildren(byId('head'), heading, ...introduction);
  }

  /** @param {Commentary} commentary */
  #showOutcome({ outcome, offersOtherEndings }) {
    const { match, display } = this;

    /** @param {string} name */
    const replaceLastMove = (name) => this.#controller.go([...match.names.slice(0, -1), name]);
    const endings = offersOtherEndings && otherEndings(match, display, replaceLastMove);
    setChildren(this.remark, ...outcome, ...printedByLastHandler(match), endings);
  }

  #showHistory() {
    const { match, display, diagram } = this;
    const hasMoves = match.turns.length > 0;
    const list = hasMoves && listOfMoves(match, display, (number) => diagram.inspectMove(number));
    setChildren(this.#history, list);
  }

  /** @param {{isAnimated: boolean}} options */
  #showBoard(options) {
    const { scene } = this.stage;
    this.#moves.hidden = this.#isOver;

    if (this.match.turns.length === 0) scene.releaseHeights();
    this.#showScene(options);
    if (!isShowingScene()) this.diagram.scrollToEnd();

    if (this.#isOver) this.#scrollToVerdict();
  }

  /**
   * If the screen can't hold both the verdict and its evidence, the evidence wins in a puzzle. A
   * live game ends without warning, so there the player first needs to know why.
   */
  #scrollToVerdict() {
    const evidence = this.stage.scene.box;
    const isPuzzle = this.display.page === 'puzzle';
    const byRisingPriority = isPuzzle ? [this.remark, evidence] : [evidence, this.remark];
    for (const box of byRisingPriority) box.scrollIntoView({ block: 'nearest' });
  }

  /** @param {{isAnimated: boolean}} options */
  #showScene(options) {
    this.stage.showCards({ isOver: this.#isOver, isRunning: this.#isRunning });
    if (this.#isRunning) return;

    this.stage.showQueues(options, (packet) => {
      const move = this.moveForClickOn(packet);
      return move ? () => this.#controller.play(move.name) : null;
    });
  }

  /** @param {boolean} isOpen the panel takes the place of the board */
  #makeRoomForPanel(isOpen) {
    this.board.hidden = isOpen;
    if (isOpen) return;

    this.fit();
    this.#history.querySelector('summary')?.focus();
  }

  /** @param {{isUndone: boolean}} change */
  #announceMove({ isUndone }) {
    const moveCount = this.match.turns.length;
    const remark = spokenText(this.remark);

    if (isUndone) {
      announce(`Back at move ${moveCount}. ${remark}`);
    } else if (moveCount > 0) {
      announce(`${storyOfTurn(this.match, moveCount - 1, this.display)} ${remark}`);
    }
  }

  /**
   * Every move recreates the buttons, so we focus the new version of the same button, or else the
   * tray of the same node.
   * @param {Element | null} old the element that had the focus before the move
   * @param {Move | undefined} move
   */
  #restoreFocus(old, move) {
    if (!(old instanceof HTMLElement)) return;
    if (this.#isOver) {
      this.remark.focus({ preventScroll: true });
      return;
    }
    if (old.isConnected) return;

    const actions = findAll(this.board, '.actions button');
    const successor =
      this.#toolbar.findButton(old.textContent) ??
      actions.find(({ dataset }) => dataset.move === old.dataset.move) ??
      this.stage.trays[move?.node ?? 0];
    successor.focus({ preventScroll: true });
  }
}

/** @param {Match} match */
function printedByLastHandler({ turns }) {
  const printed = turns.at(-1)?.entries[0].printed;
  if (!printed) return [];

  const heading = element('h3', {}, 'The last handler printed');
  return [heading, element('pre', { class: 'printed' }, printed)];
}

/** @param {HTMLElement} box */
function spokenText(box) {
  // biome-ignore lint/performance/useDomNodeTextContent: textContent would run paragraphs together
  return box.innerText;
}
