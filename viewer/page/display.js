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
 * What a value on a card stands for: a field of the view, one entry of that, or an event.
 * @typedef {{field: string | undefined, entry?: string, eventIndex?: number}} Origin
 */

/**
 * Shows a value on a card. On the page of a trace, a value with an origin is a button, which leads
 * to the step that set it (viewer/run_page.js).
 * @param {Display | undefined} display
 * @param {Origin & {className: string}} value
 * @param {Child} content
 */
export function valueOnCard(display, { field, entry, eventIndex, className }, content) {
  const hasOrigin = Boolean(field) || eventIndex !== undefined;
  if (display?.page !== 'trace' || !hasOrigin)
    return element('span', { class: className }, content);

  if (eventIndex !== undefined) {
    const title = 'Go to the step in which this happened';
    return element(
      'button',
      { class: className, 'data-event': String(eventIndex), title },
      content,
    );
  }

  const subscript = entry === undefined ? '' : `.${entry}`;
  const title = `Go to the step that set ${field}${subscript}`;
  const attributes = { class: className, 'data-field': field, 'data-subscript': subscript, title };
  return element('button', attributes, content);
}
