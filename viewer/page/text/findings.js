// Lays out the text of a finding, which C++ has worded for a terminal.

/** @import {Finding} from '../run/run.js' */
import { stringLiteral } from '../json/parse.js';
import { span } from '../util/dom.js';
import { withoutBinary } from './format.js';

const stringOrArrow = new RegExp(`${stringLiteral.source}| -> `, 'g');

/**
 * Sets a step's first line apart from what its handler did. A fact of several lines is a table,
 * whose columns have to line up.
 * @param {Finding} finding
 */
export function findingText({ event, text }) {
  const [first, ...rest] = withArrows(withoutBinary(text)).split('\n');
  if (!event && rest.length > 0) return span('finding columns', text);
  return span('finding', first, ...rest.map((line) => span('outcome', ` ${line.trim()}`)));
}

/**
 * A browser would break a line in the middle of "->".
 * @param {string} text
 */
function withArrows(text) {
  return text.replace(stringOrArrow, (match) => (match === ' -> ' ? ' → ' : match));
}
