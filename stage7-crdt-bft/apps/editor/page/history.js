// The slider that takes the paper back to any earlier version of the text.

import { find } from '../../../../viewer/experiment/dom.js';
import { drawPaper } from './paper.js';
import { fetchHistory } from './server.js';
import { applyEdit, editOf } from './text.js';

/** @import {Draft} from './draft.js' */
/** @import {Step} from './server.js' */
/** @import {Character} from './text.js' */

/**
 * Returns the text after these steps.
 * @param {Step[]} steps
 */
function replay(steps) {
  /** @type {Character[]} */
  const characters = [];

  for (const [, updates] of steps) {
    for (const update of updates) applyEdit(characters, editOf(update));
  }
  return characters;
}

export class HistorySlider {
  #slider;
  #draft;

  /** @type {Step[]} as much of the history as we have needed so far */
  #steps = [];

  /**
   * @param {HTMLInputElement} slider
   * @param {Draft} draft
   */
  constructor(slider, draft) {
    this.#slider = slider;
    this.#draft = draft;
    slider.addEventListener('input', () => this.#showSelectedVersion());
  }

  get isInPast() {
    return this.#slider.value !== this.#slider.max;
  }

  /**
   * Extends the slider. It stays in the present unless the user has moved it.
   * @param {number} stepCount
   */
  setLength(stepCount) {
    const wasInPast = this.isInPast;
    this.#slider.max = String(stepCount);
    if (!wasInPast) this.#slider.valueAsNumber = stepCount;

    this.#showLabel();
  }

  #showLabel() {
    const { valueAsNumber: version, max } = this.#slider;

    // No step leads to version 0.
    const [authorIndex] = this.#steps[version - 1] ?? [];
    const author = this.#draft.people[authorIndex] ?? '';

    const label = this.isInPast ? `${version} of ${max}: ${author}` : `${max} changes`;
    find('#moment').textContent = label;
  }

  async #fetchMissingSteps() {
    const knownCount = this.#steps.length;
    if (knownCount >= this.#slider.valueAsNumber) return;

    // While the user drags, several requests can be in flight and return the same steps.
    const steps = await fetchHistory(knownCount);
    this.#steps.splice(knownCount, steps.length, ...steps);
  }

  async #showSelectedVersion() {
    await this.#fetchMissingSteps();

    document.body.classList.toggle('past', this.isInPast);
    this.#showLabel();

    if (this.isInPast) {
      const characters = replay(this.#steps.slice(0, this.#slider.valueAsNumber));
      drawPaper({ characters, cursors: [], people: this.#draft.people });
    } else {
      drawPaper(this.#draft);
    }
  }
}
