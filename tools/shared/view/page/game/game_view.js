// The page that puzzles and live games have in common. It shows a match, and reports what the
// player wants to its controller.

/** @import {Display} from '../display.js' */
/** @import {Part} from '../part.js' */
/** @import {Child} from '../util/dom.js' */
/** @import {Shortcut} from '../viewer/shortcuts.js' */
/** @import {Game, Move, Packet} from './game.js' */
/** @import {Match} from './match.js' */
import { createDisplay } from '../display.js';
import { countOf } from '../text/format.js';
import { Names } from '../text/names.js';
import { linkToLesson } from '../text/prose.js';
import { announce, byId, element, findAll, onNewWidth, setChildren, span } from '../util/dom.js';
import { button, copyButton } from '../util/widgets.js';
import { isShowingScene, setShowingScene } from '../viewer/mode.js';
import { GameDiagram } from './game_diagram.js';
import { listenToGameKeys } from './game_keys.js';
import { GameScene } from './game_scene.js';
import { otherEndings } from './other_endings.js';
import { listOfMoves, storyOfTurn } from './story.js';

/**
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
 * @property {Child[]} tools
 * @property {string[]} facts
 * @property {Child[]} outcome
 * @property {boolean} isOver
 * @property {boolean} offersOtherEndings
 */

/**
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
  /** @type {Move[]} the moves that were last shown */
  #shownMoves = [];
  #controller;
  #shortcuts;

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
    this.#shortcuts = listenToGameKeys(this, controller);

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
   * @param {Match} match
   * @param {Commentary} commentary
   */
  show(match, commentary) {
    const { turns, game } = match;
    const focused = document.activeElement;
    const oldMoves = this.#shownMoves;
    this.#shownMoves = turns.map(({ move }) => move);
    this.#isOver = commentary.isOver;
    this.stage.match = match;
    this.diagram.reset(match);

    document.title = game.table.title;
    const title = element('h1', {}, game.table.title, ' ', linkToLesson(this.display.part));
    setChildren(byId('head'), title, ...commentary.introduction);
    this.#showTools(commentary);
    this.#showBoard(commentary, { isAnimated: turns.length === oldMoves.length + 1 });

    const isUndone = turns.length < oldMoves.length;
    this.#announceMove(isUndone);
    if (focused instanceof HTMLElement && (!focused.isConnected || this.#isOver)) {
      this.#restoreFocus(focused, isUndone ? oldMoves.at(-1) : this.#shownMoves.at(-1));
    }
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
  #showTools({ tools, facts }) {
    const moveCount = this.match.turns.length;
    const undo = button('undo ( u )', () => this.undo());
    undo.disabled = moveCount === 0;

    // A running game can be started again even before its first move.
    const again = button('start again', () => this.#controller.startAgain());
    again.className = 'again';
    again.disabled = moveCount === 0 && this.display.page === 'puzzle';

    const toggle = button('space-time diagram', () => this.#toggleDiagram(toggle));
    toggle.ariaPressed = String(!isShowingScene());

    const allFacts = [moveCount > 0 ? countOf(moveCount, 'move') : 'no move yet', ...facts];
    setChildren(
      byId('tools'),
      undo,
      again,
      ...tools,
      toggle,
      this.diagram.filter.detailMenu(),
      copyButton(location.href, 'copy a link to these moves'),
      this.#shortcuts.helpButton(),
      span('quiet', allFacts.join(' · ')),
    );
  }

  /**
   * @param {Commentary} commentary
   * @param {{isAnimated: boolean}} options
   */
  #showBoard({ outcome, isOver, offersOtherEndings }, options) {
    const { match, display } = this;
    const { scene } = this.stage;
    const hasMoves = match.turns.length > 0;

    /** @param {string} name */
    const replaceLastMove = (name) => this.#controller.go([...match.names.slice(0, -1), name]);
    const endings = offersOtherEndings ? otherEndings(match, display, replaceLastMove) : null;
    setChildren(this.remark, ...outcome, ...printedByLastHandler(match), endings);

    const list = hasMoves
      ? listOfMoves(match, display, (number) => this.diagram.inspectMove(number))
      : null;
    setChildren(this.#history, list);
    this.#moves.hidden = isOver;

    if (!hasMoves) scene.releaseHeights();
    this.#showScene(options);
    if (!isShowingScene()) this.diagram.scrollToEnd();

    // If the screen can't hold both the verdict and its evidence, the evidence wins.
    if (isOver) {
      this.remark.scrollIntoView({ block: 'nearest' });
      scene.box.scrollIntoView({ block: 'nearest' });
    }
  }

  /** @param {{isAnimated: boolean}} options */
  #showScene(options) {
    const isRunning = document.body.matches('.running');
    this.stage.showCards({ isOver: this.#isOver, isRunning });
    if (isRunning) return;

    this.stage.showQueues(options, (packet) => {
      const move = this.moveForClickOn(packet);
      return move ? () => this.#controller.play(move.name) : null;
    });
  }

  /** @param {HTMLElement} toggle */
  #toggleDiagram(toggle) {
    setShowingScene(!isShowingScene());
    toggle.ariaPressed = String(!isShowingScene());
    this.diagram.scrollToEnd();
    this.fit();
  }

  /** @param {boolean} isOpen the panel takes the place of the board */
  #makeRoomForPanel(isOpen) {
    this.board.hidden = isOpen;
    if (isOpen) return;

    this.fit();
    this.#history.querySelector('summary')?.focus();
  }

  /** @param {boolean} isUndone */
  #announceMove(isUndone) {
    const moveCount = this.match.turns.length;
    if (isUndone) {
      announce(`Back at move ${moveCount}. ${spokenText(this.remark)}`);
    } else if (moveCount > 0) {
      announce(
        `${storyOfTurn(this.match, moveCount - 1, this.display)} ${spokenText(this.remark)}`,
      );
    }
  }

  /**
   * Every move recreates the buttons, so we focus the new version of the same button, or else the
   * tray of the same node.
   * @param {HTMLElement} old
   * @param {Move | undefined} move
   */
  #restoreFocus(old, move) {
    const tools = findAll(byId('tools'), 'button:enabled');
    const actions = findAll(this.board, '.actions button');
    const successor =
      tools.find(({ textContent }) => textContent === old.textContent) ??
      actions.find(({ dataset }) => dataset.move === old.dataset.move) ??
      this.stage.trays[move?.node ?? 0];

    (this.#isOver ? this.remark : successor).focus({ preventScroll: true });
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
