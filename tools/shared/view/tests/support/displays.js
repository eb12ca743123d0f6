// Makes up the settings of a page, for tests of modules that need no real one.

/** @import {Display} from '../../page/display.js' */
/** @import {Drawings} from '../../page/part.js' */
import { createDisplay } from '../../page/display.js';
import { Part } from '../../page/part.js';
import { Names } from '../../page/text/names.js';

/**
 * @param {Drawings} drawings
 * @param {Record<number, string>} nouns by id
 * @param {Partial<Display>} more
 */
export function displayWith(drawings, nouns = {}, more = {}) {
  const names = new Names(new Map(Object.entries(nouns).map(([id, noun]) => [Number(id), noun])));
  return createDisplay({ part: new Part({ drawings }), names, page: 'trace', ...more });
}
