// The frame of an experiment, which redraws a picture whenever the reader uses one of the controls
// beside it (docs/maintain/lessons.md).

import { element, find, findAll } from './dom.js';
import { pictureWidth } from './shapes.js';

/**
 * @typedef {object} Drawing
 * @property {string[]} shapes from back to front
 * @property {string} summary says in words what the shapes show
 *
 * @typedef {object} Experiment
 * @property {string} title
 * @property {number} height of the picture, in the units of its coordinates
 * @property {Record<string, string | number | string[]>} settings
 * @property {HTMLElement[]} controls which edit the settings in place
 * @property {(changedSetting?: string) => Drawing} draw It may adjust numeric settings, in which
 *   case their sliders move too.
 */

/** @param {Experiment} experiment */
function createPicture({ title, height }) {
  const picture = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  picture.setAttribute('viewBox', `0 0 ${pictureWidth} ${height}`);
  picture.setAttribute('role', 'img');
  picture.setAttribute('aria-label', title);
  return picture;
}

export class Panel {
  picture;
  summary = element('p', { role: 'status' });

  #experiment;
  #form;
  #buttonRow = element('div', { className: 'buttons' });

  /**
   * Puts the experiment in place of the note that sends readers on GitHub to the book.
   * @param {Experiment} experiment
   */
  constructor(experiment) {
    this.#experiment = experiment;
    this.picture = createPicture(experiment);
    this.#form = element(
      'form',
      { className: 'experiment', ariaLabel: experiment.title, autocomplete: 'off' },
      element('div', {}, this.picture, this.summary),
      element('div', {}, this.#buttonRow, ...experiment.controls),
    );
    find('#experiment').replaceWith(this.#form);

    for (const input of this.#inputs('input')) {
      this.#showSetting(input);
      input.addEventListener('input', () => this.#applyInput(input));
    }
    this.#form.addEventListener('submit', (event) => event.preventDefault());

    this.redraw();
  }

  /**
   * Draws the experiment again, and moves any sliders whose settings it has adjusted.
   * @param {string} [changedSetting]
   */
  redraw(changedSetting) {
    const { shapes, summary } = this.#experiment.draw(changedSetting);
    this.picture.innerHTML = shapes.join('');

    // Rewriting the same text would make screen readers repeat it.
    if (this.summary.textContent !== summary) this.summary.textContent = summary;

    for (const slider of this.#inputs('[type=range]')) this.#showSetting(slider);
  }

  /**
   * Adds a button that redraws the picture after its action.
   * @param {string} label
   * @param {() => void} action
   */
  addButton(label, action) {
    const button = element('button', { type: 'button', className: 'md-button' }, label);
    button.addEventListener('click', () => {
      action();
      this.redraw();
    });

    this.#buttonRow.append(button);
    return button;
  }

  /** Puts the buttons that are added from now on in a new row. */
  startButtonRow() {
    const row = element('div', { className: 'buttons' });
    this.#buttonRow.after(row);
    this.#buttonRow = row;
  }

  /**
   * Moves a slider as the reader would, which means that it stops at its limits.
   * @param {string} name
   * @param {number} value
   */
  moveSlider(name, value) {
    const [slider] = this.#inputs(`[name="${name}"]`);
    slider.valueAsNumber = value;
    this.#applyInput(slider);
  }

  /**
   * Clicks the checkbox with this value, if there is one.
   * @param {string} name
   * @param {string} value
   */
  toggleCheckbox(name, value) {
    const [checkbox] = this.#inputs(`[name="${name}"][value="${value}"]`);
    checkbox?.click();
  }

  /**
   * @param {string} selector
   * @returns {HTMLInputElement[]}
   */
  #inputs(selector) {
    return findAll(selector, this.#form);
  }

  /**
   * Copies a setting to its input.
   * @param {HTMLInputElement} input
   */
  #showSetting(input) {
    const value = this.#experiment.settings[input.name];
    if (Array.isArray(value)) {
      input.checked = value.includes(input.value);
    } else if (input.type === 'radio') {
      input.checked = value === input.value;
    } else {
      input.value = String(value);
    }

    const readout = input.closest('label')?.querySelector('b');
    if (readout) readout.textContent = String(value);
  }

  /**
   * Copies an input's value to its setting, and redraws the picture.
   * @param {HTMLInputElement} input
   */
  #applyInput({ name, type, value }) {
    const { settings } = this.#experiment;
    if (type === 'checkbox') {
      settings[name] = new FormData(this.#form).getAll(name).map(String);
    } else if (type === 'range') {
      settings[name] = Number(value);
    } else {
      settings[name] = value;
    }

    this.redraw(name);
  }
}
