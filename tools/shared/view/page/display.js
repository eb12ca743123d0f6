// The choices that have to be consistent wherever the page shows a run.

/** @import {Part} from './part.js' */
/** @import {Names} from './text/names.js' */
import { BoxLabels } from './drawings/box_labels.js';
import { Citations } from './run/citations.js';

/**
 * @typedef {object} Display
 * @property {Part} part
 * @property {Names} names
 * @property {Citations} cited
 * @property {BoxLabels} boxLabels
 * @property {'tour' | 'trace' | 'puzzle' | 'live game'} page the kind of page
 */

/**
 * @param {Pick<Display, 'part' | 'names' | 'page'> & Partial<Display>} choices
 * @returns {Display}
 */
export function createDisplay(choices) {
  return { cited: new Citations(), boxLabels: new BoxLabels(), ...choices };
}
