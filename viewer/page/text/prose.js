// Adapts handwritten prose, such as a tour's captions and a puzzle's story, to the page.

/** @import {Names} from './names.js' */
/** @import {Part} from '../part.js' */
import { element } from '../util/dom.js';

/** Matches a list such as "4, 7 and 9", provided that it follows a plural. */
const listOfIds = /(?<=s )\d+(?:, \d+)* (?:and|or|to) \d+/;

/** Matches a word followed by an id ("node 4") or by a list ("nodes 4 and 9"), capturing both. */
const wordWithIds = new RegExp(String.raw`\b([a-z]+) (${listOfIds.source}|\d+)\b`, 'gi');

/** Matches the number of a rule, such as "4b.5". */
const ruleNumber = /\b(\d[a-z]\.\d+)/;

/**
 * Turns "nodes 4 and 9" into "S4 and S9", and "worker 3" into "worker W3", but keeps "term 4".
 * @param {string} prose
 * @param {Names} names
 */
export function withTags(prose, names) {
  /**
   * @param {string} match
   * @param {string} word
   * @param {string} list
   */
  const replace = (match, word, list) => {
    const ids = list.match(/\d+/g) ?? [];
    if (!ids.every((id) => names.has(id))) return match;

    const tags = list.replace(/\d+/g, (id) => names.tag(id));
    if (isFormOf(word, 'node')) return tags;
    return ids.every((id) => isFormOf(word, names.noun(id))) ? `${word} ${tags}` : match;
  };
  return prose.replace(wordWithIds, replace);
}

/**
 * Links each rule that the text cites to its lesson.
 * @param {string} text
 * @param {Part} part
 */
export function withRuleLinks(text, part) {
  // Since the pattern captures, the pieces include the rules' numbers.
  return text.split(ruleNumber).map((piece) => {
    if (!ruleNumber.test(piece)) return piece;

    const [partId] = piece.split('.');
    const address = part.lessonAddresses(partId).rules;
    return address ? element('a', { href: `${address}#${piece}` }, piece) : piece;
  });
}

/**
 * Returns a link to the lesson that a tour or puzzle belongs to, or null on other pages.
 * @param {Part} part
 */
export function linkToLesson(part) {
  const address = part.id && part.lessonAddresses(part.id).chapter;
  if (!address) return null;

  const link = element('a', { href: address }, `Back to Octet’s lesson ${part.id}`);
  return element('small', {}, link);
}

/**
 * Whether the word is the noun's singular or plural.
 * @param {string} word
 * @param {string} noun
 */
function isFormOf(word, noun) {
  return [noun, `${noun}s`, `${noun}es`].includes(word.toLowerCase());
}
