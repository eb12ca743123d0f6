// Draws a vector clock, or any other map from nodes to counters, with a box for each node.

/** @import {Drawing} from './fields.js' */
import { unquoted } from '../json/format.js';
import { idText } from '../text/names.js';
import { classNames, element, span } from '../util/dom.js';
import { unique } from '../util/lists.js';

/** @type {Drawing<Map<string, string>>} */
export const vectorDrawing = {
  read(field) {
    if (!field?.fields) return null;
    return new Map(field.fields.map(([id, count]) => [id, unquoted(count)]));
  },

  draw(counts, { old, all }, { nodes }) {
    const ids = unique([...nodes.map(idText), ...all.flatMap((each) => [...each.keys()])]);

    const descriptions = [];
    const shapes = [];
    for (const id of ids) {
      const count = counts.get(id) ?? '0';
      const className = classNames('slot box', counts.get(id) !== old.get(id) && 'changed');
      descriptions.push(`${count} from ${id}`);
      shapes.push(span(className, element('small', {}, `#${id}`), element('b', {}, count)));
    }
    return { words: descriptions.join(', '), shapes };
  },
};
