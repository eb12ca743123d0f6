// A puzzle, in which the player must make a buggy protocol fail. Its table has every position, so
// the page needs no server. Many puzzles have a second table for the correct protocol.

/** @import {Part} from '../../part.js' */
/** @import {PuzzleTable} from '../table.js' */
import { withRuleLinks, withTags } from '../../text/prose.js';
import { element, findAll } from '../../util/dom.js';
import { button } from '../../util/widgets.js';
import { Game } from '../game.js';
import { displayOfGame, GameView } from '../game_view.js';
import { Match } from '../match.js';
import {
  isCorrectProtocolInAddress,
  movesInAddress,
  parseMoveName,
  storeMovesInAddress,
  winningMovesInAddress,
} from '../move_names.js';
import { describeDivergence } from './divergence.js';
import { followUntilWon, searchWin, suggestMove, verdictOf } from './solver.js';
import { translateMoves } from './translation.js';

/** After every move, we search this far to warn a player who can no longer win. */
const maxPositionsPerMove = 1000;

const advice = {
  lost: 'You can no longer win from this position. Undo some moves.',
  unknown: 'There is no short win from this position. Undo some moves.',
  move: 'Try the marked move.',
  moveAndCrash: 'Try the marked move, and then let the node crash within that handler.',
  crashes: 'A node can also crash within a handler: make the move first, and the page offers that.',
  correct: 'Now the nodes run the correct protocol. No sequence of moves can achieve this goal:',
};

/**
 * Opens the puzzle at the position in the address.
 * @param {PuzzleTable[]} tables the buggy protocol's, and possibly the correct one's
 * @param {Part} part
 */
export function startPuzzle(tables, part) {
  const page = new PuzzlePage(tables, part);
  addEventListener('hashchange', () => page.followAddress());
  page.followAddress();
  return page;
}

export class PuzzlePage {
  /** @type {string[]} the moves that won, while the player tries the correct protocol */
  #winningMoves = [];
  /** @type {{after: string[], name: string} | null} a crash to mark once these moves are made */
  #hintedCrash = null;
  #offersCrashes;

  /**
   * @param {PuzzleTable[]} tables the buggy protocol's, and possibly the correct one's
   * @param {Part} part
   */
  constructor(tables, part) {
    const games = tables.map((table) => new Game(table));
    this.buggyGame = games[0];
    this.correctGame = games.at(1);
    this.game = this.buggyGame;
    this.match = new Match(this.game);
    this.#offersCrashes = hasCrashesWithinHandlers(this.buggyGame.table);

    this.view = new GameView(this.match, displayOfGame(this.game, part, 'puzzle'), {
      go: (names) => this.go(names),
      play: (name) => this.go([...this.match.names, name]),
      startAgain: () => this.go([]),
      clickVerb: 'deliver',
      shortcuts: [{ label: 'h', meaning: 'a hint', actions: { h: () => this.hint() } }],
    });
  }

  /** What the player has achieved, or '' if she hasn't won. */
  get verdict() {
    return verdictOf(this.game, this.match.position);
  }

  /** Shows the protocol and the moves that the address names. */
  followAddress() {
    const correctGame = isCorrectProtocolInAddress() ? this.correctGame : undefined;
    this.game = correctGame ?? this.buggyGame;
    this.#winningMoves = winningMovesInAddress();
    this.#show(movesInAddress() ?? []);
  }

  /**
   * Shows the position after the named moves, and stores them in the address.
   * @param {string[]} names
   */
  go(names) {
    const winningMoves = this.game === this.correctGame ? this.#winningMoves : undefined;
    storeMovesInAddress(names, { winningMoves });
    this.#show(names);
  }

  /** @param {string[]} names */
  #show(names) {
    const { game } = this;
    if (this.match.game !== game) this.match = new Match(game);
    this.match.setTurns(followUntilWon(game, game.start, names));

    const isWon = this.verdict !== '';
    this.view.show(this.match, {
      introduction: this.#introduction(),
      tools: [this.#mainTool()],
      facts: this.#facts(),
      outcome: isWon ? this.#congratulation() : [this.#warning()],
      isOver: isWon,
      offersOtherEndings: !isWon,
    });
    this.view.reportImpossibleMove(names);
    this.#markHintedCrash();
    if (game === this.correctGame) this.#explainDivergence(names);
  }

  /** Marks the button of a move that leads to a win. */
  hint() {
    const { game, match, view } = this;
    if (game !== this.buggyGame || this.verdict) return;

    const prospect = suggestMove(game, match.position, match.names);
    if (prospect.outcome !== 'won') {
      view.say(advice[prospect.outcome]);
      return;
    }

    const { base, crash } = parseMoveName(prospect.move);
    view.say(crash ? advice.moveAndCrash : advice.move);
    this.#markButton(base)?.focus();

    // The button for the crash appears only after the player has made the move.
    this.#hintedCrash = crash ? { after: [...match.names, base], name: prospect.move } : null;
  }

  /** Replays the winning moves on the correct protocol, where the page explains the difference. */
  compare() {
    if (!this.correctGame) return;

    this.#winningMoves = this.match.names;
    this.game = this.correctGame;
    this.go(translateMoves(this.match.turns, this.game));
    this.view.remark.focus();
  }

  /**
   * Compares the two protocols if these moves are the counterparts of the winning ones.
   * @param {string[]} names
   */
  #explainDivergence(names) {
    const buggy = new Match(this.buggyGame);
    buggy.setTurns(this.buggyGame.follow(this.buggyGame.start, this.#winningMoves));

    const counterparts = translateMoves(buggy.turns, this.game);
    if (names.length === 0 || names.join('/') !== counterparts.join('/')) return;
    this.view.say(...describeDivergence({ buggy, correct: this.match }, this.view.display));
  }

  /** Returns to the buggy protocol, at the position in which the player won. */
  backToPuzzle() {
    this.game = this.buggyGame;
    this.go(this.#winningMoves);
  }

  #introduction() {
    const { story, task } = this.game.table;
    const { names } = this.view.display;
    if (this.game === this.correctGame) {
      return [element('p', { class: 'verdict' }, advice.correct, ' ', withTags(task, names))];
    }

    const paragraph = this.#offersCrashes ? `${story} ${advice.crashes}` : story;
    return [
      element('p', {}, withTags(paragraph, names)),
      element('p', { class: 'verdict' }, withTags(task, names)),
    ];
  }

  #mainTool() {
    if (this.game === this.buggyGame) return button('hint ( h )', () => this.hint());
    return button('back to the puzzle', () => this.backToPuzzle());
  }

  #facts() {
    const { solution, budgets } = this.game.table;
    const { budgetsLeft } = this.match.position;
    const { names } = this.view.display;

    const facts = solution ? [`the shortest solution has ${solution.length}`] : [];
    for (const [index, { count, noun }] of budgets.entries()) {
      if (count > 0) facts.push(`${withTags(noun, names)} left: ${budgetsLeft[index]}`);
    }
    return facts;
  }

  #congratulation() {
    const { part, names } = this.view.display;
    const opening = `✓ You have won in ${this.match.turns.length} moves: `;
    const lesson = withTags(this.game.table.lesson ?? '', names);

    return [
      element('p', { class: 'verdict good' }, opening, ...withRuleLinks(this.verdict, part)),
      element('p', {}, ...withRuleLinks(lesson, part)),
      this.correctGame &&
        button('Try the same moves on the correct protocol', () => this.compare()),
    ];
  }

  /** Returns a warning if the player can no longer win, and otherwise null. */
  #warning() {
    const { game, match } = this;
    const lastMove = match.turns.at(-1)?.move;
    if (game !== this.buggyGame || !lastMove) return null;

    // As long as the last move can still end in a crash, there is hope.
    if (game.crashesWithin(lastMove).length > 0) return null;

    const { outcome } = searchWin(game, match.position, maxPositionsPerMove);
    return outcome === 'lost' ? element('p', {}, advice.lost) : null;
  }

  #markHintedCrash() {
    if (!this.#hintedCrash || this.game !== this.buggyGame) return;

    const { after, name } = this.#hintedCrash;
    if (this.match.names.join('/') === after.join('/')) this.#markButton(name);
  }

  /** @param {string} name */
  #markButton(name) {
    const found = findAll(this.view.board, '.move').find(({ dataset }) => dataset.move === name);
    found?.classList.add('hinted');
    return found;
  }
}

/** @param {PuzzleTable} table */
function hasCrashesWithinHandlers({ rows }) {
  return Object.keys(rows).some((key) => {
    const moveName = key.slice(key.indexOf(' ') + 1); // the key begins with the host
    return parseMoveName(moveName).crash !== '';
  });
}
