// Searches the descriptions of events, and what their handlers printed, ignoring case.

/** @import {Pane} from '../diagram/pane.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Names} from '../text/names.js' */
/** @import {RunPage} from './run_page.js' */
import { fullSentence } from '../text/sentences.js';
import { element } from '../util/dom.js';

export class Search {
  field = element('input', {
    type: 'search',
    placeholder: 'search  ( / )',
    'aria-label': 'search',
  });
  matchCount = element('output');

  /** @type {Map<RunEvent, string>} cached, since describing a long run takes about a second */
  #texts = new Map();
  #page;

  /** @param {RunPage} page */
  constructor(page) {
    this.#page = page;
    this.field.addEventListener('input', () => this.update());
    this.field.addEventListener('keydown', ({ key, shiftKey }) => {
      if (key === 'Enter') this.step(shiftKey ? -1 : 1);
      if (key === 'Enter' || key === 'Escape') this.field.blur();
    });
  }

  /** Marks the matches among the events that are shown. */
  update() {
    const query = this.field.value.toLowerCase();
    const { panes } = this.#page;

    for (const pane of panes) {
      pane.found = new Set(query ? this.#matchesIn(pane, query) : []);
      pane.requestPaint();
    }

    const counts = panes.map(({ found }) => found.size);
    this.matchCount.textContent = query ? `${counts.join(' | ')} found` : '';
  }

  /**
   * Goes to the match after or before the selected event, wrapping around at either end.
   * @param {1 | -1} direction
   */
  step(direction) {
    const { found, chosen } = this.#page.activePane;
    const matches = direction > 0 ? [...found] : [...found].reverse();
    const next =
      chosen && matches.find(({ index }) => Math.sign(index - chosen.index) === direction);
    this.#page.goTo(next ?? matches.at(0));
  }

  /**
   * @param {Pane} pane
   * @param {string} query
   */
  #matchesIn({ run, layout, display }, query) {
    const shown = run.events.filter((event) => layout.rows.isShown(event));
    return shown.filter((event) => this.#textOf(event, display.names).includes(query));
  }

  /**
   * @param {RunEvent} event
   * @param {Names} names
   */
  #textOf(event, names) {
    const known = this.#texts.get(event);
    if (known !== undefined) return known;

    const text = `${fullSentence(event, names)}\n${event.printed}`.toLowerCase();
    this.#texts.set(event, text);
    return text;
  }
}
