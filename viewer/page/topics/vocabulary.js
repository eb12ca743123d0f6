// Looks up the topic's plain words for a message, timer, input or output.

/** @import {Display} from '../display.js' */
/** @import {Payload} from '../text/summaries.js' */
import { strictly, unlessFieldsDiffer } from './moment.js';

/**
 * Returns the topic's words for an event, or undefined if it has none for the type or expects other
 * fields.
 * @param {{name: string, content: unknown}} event
 * @param {Display} display
 */
export function plainWords({ name, content = {} }, { part: { topic }, names, page }) {
  const vocabulary = { ...topic.words, ...(page === 'tour' ? topic.tour?.words : {}) };
  if (!Object.hasOwn(vocabulary, name)) return undefined;

  return unlessFieldsDiffer(() => vocabulary[name](strictly(content), names));
}

/**
 * Like plainWords(), but for a payload whose content is still JSON text.
 * @param {Payload} payload
 * @param {Display} display
 */
export function plainWordsFor({ name, content }, display) {
  return plainWords({ name, content: JSON.parse(content || '{}') }, display);
}
