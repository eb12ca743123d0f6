// The choices that have to be consistent wherever the page shows a run.

/** @import {Part} from './part.js' */
/** @import {Names} from './text/names.js' */
import { BoxLabels } from './drawings/box_labels.js';
import { Citations } from './run/citations.js';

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
