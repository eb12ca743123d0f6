// The row of tools above a game.

/** @import {Shortcuts} from '../viewer/shortcuts.js' */
/** @import {Commentary, Controller, GameView} from './game_view.js' */
import { countOf } from '../text/format.js';
import { byId, findAll, setChildren, span } from '../util/dom.js';
import { button, copyButton } from '../util/widgets.js';
import { isShowingScene, setShowingScene } from '../viewer/mode.js';

export class GameToolbar {
  #box = byId('tools');
  #view;
  #controller;
  #shortcuts;

  /**
   * @param {GameView} view
   * @param {Controller} controller
   * @param {Shortcuts} shortcuts
   */
  constructor(view, controller, shortcuts) {
    this.#view = view;
    this.#controller = controller;
    this.#shortcuts = shortcuts;
  }

  /**
   * Recreates all tools for the current position.
   * @param {Commentary} commentary
   */
  show({ tools, facts }) {
    const view = this.#view;
    const moveCount = view.match.turns.length;
    const progress = moveCount > 0 ? countOf(moveCount, 'move') : 'no move yet';

    const undoButton = button('undo ( u )', () => view.undo());
    undoButton.disabled = moveCount === 0;

    // A running game can be started again even before its first move.
    const restartButton = button('start again', () => this.#controller.startAgain());
    restartButton.className = 'again';
    restartButton.disabled = moveCount === 0 && view.display.page === 'puzzle';

    setChildren(
      this.#box,
      undoButton,
      restartButton,
      ...tools,
      this.#createDiagramToggle(),
      view.diagram.filter.detailMenu(),
      copyButton(location.href, 'copy a link to these moves'),
      this.#shortcuts.helpButton(),
      span('quiet', [progress, ...facts].join(' · ')),
    );
  }

  /**
   * Returns the enabled button with this text, if there is one.
   * @param {string} text
   */
  findButton(text) {
    return findAll(this.#box, 'button:enabled').find(({ textContent }) => textContent === text);
  }

  #createDiagramToggle() {
    const toggle = button('space-time diagram', () => {
      setShowingScene(!isShowingScene());
      toggle.ariaPressed = String(!isShowingScene());

      this.#view.diagram.scrollToEnd();
      this.#view.fit();
    });

    toggle.className = 'diagram-toggle';
    toggle.ariaPressed = String(!isShowingScene());
    return toggle;
  }
}
