// The controls of an experiment. Each one edits the setting with the same name (panel.js).

import { element } from './dom.js';

/**
 * @typedef {object} Choices
 * @property {string} name of the setting
 * @property {string} title
 * @property {string[]} values
 */

/**
 * Puts controls under a common title.
 * @param {string} title
 * @param {HTMLElement[]} controls
 */
export function group(title, controls) {
  return element('fieldset', {}, element('legend', {}, title), ...controls);
}

/**
 * @param {'radio' | 'checkbox'} type
 * @param {Choices} choices
 */
function groupOfInputs(type, { name, title, values }) {
  const labels = values.map((value) => {
    const input = element('input', { type, name, value });
    return element('label', {}, input, value);
  });
  return group(title, labels);
}

/**
 * Edits a setting that is one of the values.
 * @param {Choices} choices
 */
export function radioButtons(choices) {
  return groupOfInputs('radio', choices);
}

/**
 * Edits a setting that is an array of some of the values.
 * @param {Choices} choices
 */
export function checkboxes(choices) {
  return groupOfInputs('checkbox', choices);
}

/**
 * Edits a setting that is a number.
 * @param {object} options
 * @param {string} options.name
 * @param {string} options.title
 * @param {number} options.min
 * @param {number} options.max
 * @param {number} [options.step]
 * @param {boolean} [options.showsValue] false if the number would mean nothing to the reader
 */
export function slider({ name, title, min, max, step = 1, showsValue = true }) {
  const caption = element('span', {}, title);
  if (showsValue) {
    // The panel fills in the value. Screen readers already get it from the input.
    caption.append(': ', element('b', { ariaHidden: 'true' }));
  }

  const range = { min: String(min), max: String(max), step: String(step) };
  const input = element('input', { type: 'range', name, ...range });
  return element('label', { className: 'field' }, caption, input);
}

/**
 * Edits a setting that is a string.
 * @param {{name: string, title: string, maxLength: number}} options
 */
export function textField({ name, title, maxLength }) {
  const caption = element('span', {}, `${title}:`);
  const input = element('input', { type: 'text', name, maxLength });
  return element('label', { className: 'field' }, caption, input);
}
