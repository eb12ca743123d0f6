// Makes up the settings of a page, for tests of modules that need no real one.

/** @import {Display} from '../../page/display.js' */
/** @import {Drawings} from '../../page/part.js' */
/** @import {Topic} from '../../page/topics/topic.js' */
import { createDisplay } from '../../page/display.js';
import { Part } from '../../page/part.js';
import { Names } from '../../page/text/names.js';

/**
 * Returns the display of a failed run's page, for a part with this topic and these drawings.
 * @param {Drawings & {topic?: Topic}} part
 * @param {Record<number, string>} nouns by id
 * @param {Partial<Display>} overrides
 */
export function displayWith({ topic, ...drawings }, nouns = {}, overrides = {}) {
  const nounsById = new Map(Object.entries(nouns).map(([id, noun]) => [Number(id), noun]));
  const names = new Names(nounsById);
  return createDisplay({ part: new Part({ drawings }, topic), names, page: 'trace', ...overrides });
}
