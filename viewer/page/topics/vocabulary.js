// Looks up the topic's plain words for a message, timer, input or output.

/** @import {Display} from '../display.js' */
/** @import {Payload} from '../text/summaries.js' */
import { strictly, unlessFieldsDiffer } from './moment.js';

/**
 * Returns the topic's words for an event, or undefined if it has none for the type or expects other
 * fields.
 * @param {{name: string, content: unknown}} event
 * @param {Display} display
 * @param {unknown} [view] that of the node which is about to handle the event
 */
export function plainWords({ name, content = {} }, { part: { topic }, names, page }, view) {
  const vocabulary = { ...topic.words, ...(page === 'tour' ? topic.tour?.words : {}) };
  if (!Object.hasOwn(vocabulary, name)) return undefined;

  return unlessFieldsDiffer(() => vocabulary[name](strictly(content), names, view));
}

/**
 * Like plainWords(), but for a payload whose content is still JSON text.
 * @param {Payload} payload
 * @param {Display} display
 * @param {unknown} [view]
 */
export function plainWordsFor({ name, content }, display, view) {
  return plainWords({ name, content: JSON.parse(content || '{}') }, display, view);
}
