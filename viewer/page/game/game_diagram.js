// The space-time diagram of a game. It is built only when the reader asks for it.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Match} from './match.js' */
import { Filter } from '../diagram/filter.js';
import { Pane } from '../diagram/pane.js';
import { showPanel } from '../diagram/panel.js';
import { byId, element } from '../util/dom.js';
import { button } from '../util/widgets.js';
import { onNewColorScheme } from '../viewer/mode.js';
import { matchAsRun } from './match_as_run.js';

export class GameDiagram {
  filter = new Filter(() => this.#pane?.rearrange());

  /** @type {Pane | null} */
  #pane = null;
  #match;
  #display;
  #onInspect;

  /**
   * @param {Match} match
   * @param {Display} display
   * @param {(isOpen: boolean) => void} onInspect called when the panel opens or closes
   */
  constructor(match, display, onInspect) {
    this.#match = match;
    this.#display = display;
    this.#onInspect = onInspect;

    this.filter.simplify({ keepsWrites: match.game.hasCrashes });
    byId('panel').hidden = true;
    onNewColorScheme(() => this.#pane?.requestPaint());
  }

  /** The diagram of the current match, which is built on first use. */
  get pane() {
    if (!this.#pane) {
      const run = matchAsRun(this.#match);
      this.#pane = new Pane(run, this.#display, this.filter, (event) => this.inspect(event));
    }
    return this.#pane;
  }

  /**
   * Discards the diagram after a move.
   * @param {Match} match
   */
  reset(match) {
    this.inspect(null);
    this.#match = match;
    this.#pane?.box.remove();
    this.#pane = null;
  }

  scrollToEnd() {
    this.pane.resize();
    this.pane.center(undefined);
  }

  /**
   * Opens the panel at a move, whose number is also its time in the diagram.
   * @param {number} number counts the player's moves from 1
   */
  inspectMove(number) {
    const firstEvent = this.pane.run.events.find(({ at }) => at === number);
    this.inspect(firstEvent ?? null);
  }

  /**
   * Opens the panel with the details of an event, or closes it.
   * @param {RunEvent | null} event
   */
  inspect(event) {
    const panel = byId('panel');
    if (!event && panel.hidden) return;

    this.pane.choose(event);
    panel.hidden = event === null;
    this.#onInspect(event !== null);
    if (!event) return;

    showPanel(this.pane, (other) => this.inspect(other));
    const closeButton = button('back to the cards ( Esc )', () => this.inspect(null));
    panel.prepend(element('p', {}, closeButton));
    panel.focus();
  }
}
