// Draws a queue as a tube with its first few items.

/** @import {Drawing} from './fields.js' */
import { unquoted } from '../json/format.js';
import { classNames, span } from '../util/dom.js';
import { range } from '../util/lists.js';

const maxBoxes = 8;

/**
 * The texts are empty if the view has only the queue's length.
 * @type {Drawing<{length: number, texts: string[]}>}
 */
export const queueDrawing = {
  read(field) {
    const length = field?.items?.length ?? Number(field?.text);
    if (Number.isNaN(length) || length < 0) return null;

    const texts = range(Math.min(length, maxBoxes)).map((index) => unquoted(field?.items?.[index]));
    return { length, texts };
  },

  draw({ length, texts }, { old }) {
    const boxes = texts.map((text) => span('box entry', text));
    const tube = span(classNames('tube', length !== old.length && 'changed'), ...boxes);

    const words = [`${length} queued`, ...texts.filter(Boolean)].join(', ');
    return { words, shapes: [tube, String(length)] };
  },
};
