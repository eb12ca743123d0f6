// Draws positions in a key space as dots on a circle.

/** @import {Json} from '../json/parse.js' */
/** @import {Drawing} from './fields.js' */
import { unquoted } from '../json/format.js';
import { idText } from '../text/names.js';
import { element, span } from '../util/dom.js';

const defaultSize = 2 ** 32;

/** @type {Drawing<string[]>} */
export const ringDrawing = {
  read: (field) => (field ? positionsIn(field) : null),

  draw(positions, { old, id }, { options: { size = defaultSize } }) {
    const dots = positions.map((at) => dot(at, size, old.includes(at) ? '' : 'changed'));
    const circle = span('circle', ...dots, dot(idText(id), size, 'own'));
    return { words: positions.join(', ') || 'empty', shapes: [circle] };
  },

  legend: () => 'clockwise from 0 at the top; square: the node itself',
};

/**
 * Collects the elements of nested lists and the keys of maps.
 * @param {Json} value
 * @returns {string[]}
 */
function positionsIn(value) {
  if (value.items) return value.items.flatMap(positionsIn);
  if (value.fields) return value.fields.map(([key]) => key);
  return [unquoted(value)];
}

/**
 * @param {string} position
 * @param {number} size
 * @param {string} className
 */
function dot(position, size, className) {
  const style = `--turn: ${Number(position) / size}turn`;
  return element('span', { class: className, title: position, style });
}
