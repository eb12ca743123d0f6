// The choices that have to be consistent wherever the page shows a run.

/** @import {Part} from './part.js' */
/** @import {Names} from './text/names.js' */
/** @import {Child} from './util/dom.js' */
import { BoxLabels } from './drawings/box_labels.js';
import { Citations } from './run/citations.js';
import { element } from './util/dom.js';

/**
 * @typedef {object} Display
 * @property {Part} part
 * @property {Names} names
 * @property {Citations} cited what the verdict of a failed run refers to
 * @property {BoxLabels} boxLabels the abbreviations of commands
 * @property {'tour' | 'trace' | 'puzzle' | 'live game'} page the kind of page
 */

/**
 * Completes the choices. By default, nothing is cited.
 * @param {Pick<Display, 'part' | 'names' | 'page'> & Partial<Display>} choices
 * @returns {Display}
 */
export function createDisplay(choices) {
  return { cited: new Citations(), boxLabels: new BoxLabels(), ...choices };
}

/**
 * Whether the page shows a puzzle or a live game, rather than a recorded run.
 * @param {Display} display
 */
export function isGame({ page }) {
  return page === 'puzzle' || page === 'live game';
}

/**
 * Shows a value on a card. On the page of a trace, a value that stands for a field of the view is a
 * button, which leads to the step that set it (viewer/run_page.js).
 * @param {Display | undefined} display
 * @param {{field: string | undefined, className: string}} value
 * @param {Child} content
 */
export function valueOnCard(display, { field, className }, content) {
  if (display?.page !== 'trace' || !field) return element('span', { class: className }, content);

  const title = `Go to the step that set ${field}`;
  return element('button', { class: className, 'data-field': field, title }, content);
}
