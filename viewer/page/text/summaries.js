// Summarizes messages, timers, inputs and outputs at several levels of detail.

/** @import {Names} from './names.js' */
/** @import {Phrase} from './phrases.js' */
import { formatJson, printable } from '../json/format.js';
import { parseJson } from '../json/parse.js';
import { unique } from '../util/lists.js';
import { binaryPlaceholder, clipped } from './format.js';
import { phrasesOf } from './phrases.js';

/**
 * A message, timer, record, input or output.
 * @typedef {object} Payload
 * @property {string} name its type, such as "RequestVote"
 * @property {string} content its fields as JSON, or ''
 */

/** A short summary keeps all phrases if they have at most this many characters together. */
const maxUnabridgedLength = 30;
const maxShortPhrases = 4;

/** If a detailed summary's phrases are longer than this together, we abbreviate their values. */
const maxDetailedLength = 130;
const maxAbbreviatedPhraseLength = 32;

/**
 * Whether there is more to the payload than its type.
 * @param {Payload} payload
 */
export function hasFields({ content }) {
  return content !== '' && content !== '{}';
}

/**
 * Returns everything, as in 'Vote {term: 1, granted: true}'.
 * @param {Payload} payload
 */
export function fullText(payload) {
  const name = printable(payload.name);
  return hasFields(payload) ? `${name} ${formatJson(parseJson(payload.content))}` : name;
}

/**
 * Returns every field that means something to a reader, as in 'Vote: term 1, granted'.
 * @param {Payload} payload
 * @param {Names} names
 */
export function detailedSummary(payload, names) {
  return joinPhrases(payload, detailedPhrases(payload, names));
}

/**
 * Like detailedSummary(), but for use inside a sentence, as in 'Vote (term 1, granted)'.
 * @param {Payload} payload
 * @param {Names} names
 */
export function parenthesizedSummary(payload, names) {
  const name = printable(payload.name);
  const phrases = detailedPhrases(payload, names);
  return phrases.length > 0 ? `${name} (${commaSeparated(phrases)})` : name;
}

/**
 * Keeps the first value of a long content and a few of its strings and flags, as in
 * 'AppendEntries: term 3, "x=1"…'.
 * @param {Payload} payload
 * @param {Names} names
 * @param {Payload[]} siblings payloads from which the summary must distinguish this one
 */
export function shortSummary(payload, names, siblings = []) {
  const all = phrasesIn(payload, names);
  const kept = new Set(mainPhrases(all));
  const mainText = joinPhrases(payload, [...kept]);

  // If a sibling would get the same summary, we add the first phrase in which the two differ.
  for (const sibling of siblings) {
    const theirs = phrasesIn(sibling, names);
    if (joinPhrases(sibling, mainPhrases(theirs)) !== mainText) continue;

    const difference = all.find(({ text }, position) => text !== theirs[position]?.text);
    if (difference) kept.add(difference);
  }

  const shown = all.filter((phrase) => kept.has(phrase));
  return joinPhrases(payload, shown) + (shown.length < all.length ? '…' : '');
}

/**
 * Keeps as much as fits into about `room` characters.
 * @param {Payload} payload
 * @param {Names} names
 * @param {number} room
 */
export function fittedSummary(payload, names, room) {
  const all = meaningfulPhrases(payload, names);

  // Further numbers are worth their room only if there are few of them.
  const byImportance = new Set([
    ...all.slice(0, 1),
    ...all.filter(({ isNumeric }) => !isNumeric),
    ...(all.length <= maxShortPhrases ? all : []),
  ]);

  /** @type {Phrase[]} */
  const kept = [];
  for (const phrase of byImportance) {
    if (joinPhrases(payload, [...kept, phrase]).length > room) break;
    if (!kept.some(({ text }) => text === phrase.text)) kept.push(phrase);
  }

  const shown = all.filter((phrase) => kept.includes(phrase));
  const isAbridged = shown.length > 0 && shown.length < all.length;
  return clipped(joinPhrases(payload, shown), room) + (isAbridged ? '…' : '');
}

/**
 * @param {Payload} payload
 * @param {Names} names
 */
function phrasesIn(payload, names) {
  return hasFields(payload) ? phrasesOf(parseJson(payload.content), names) : [];
}

/**
 * @param {Payload} payload
 * @param {Names} names
 */
function meaningfulPhrases(payload, names) {
  return phrasesIn(payload, names).filter(({ isNoise }) => !isNoise);
}

/**
 * Any field may be the one that explains a bug, so a long content loses the items of its lists and
 * the ends of its long values, rather than its last fields.
 * @param {Payload} payload
 * @param {Names} names
 * @returns {Phrase[]}
 */
function detailedPhrases(payload, names) {
  const all = meaningfulPhrases(payload, names);
  if (commaSeparated(all).length <= maxDetailedLength) return all;

  const withoutItems = unique(all.map((phrase) => phrase.list ?? phrase));
  return withoutItems.map(({ text, field = '' }) => ({
    text: clipped(text, field.length + maxAbbreviatedPhraseLength),
  }));
}

/**
 * Keeps all phrases if they are short, and otherwise the first one and a few that aren't numbers.
 * @param {Phrase[]} phrases
 */
function mainPhrases(phrases) {
  const legible = phrases.filter(({ text }) => text !== binaryPlaceholder);
  const length = legible.reduce((sum, { text }) => sum + text.length, 0);
  if (length <= maxUnabridgedLength) return legible;

  const important = legible.filter(({ isNumeric }, position) => position === 0 || !isNumeric);
  return important.slice(0, maxShortPhrases);
}

/**
 * @param {Payload} payload
 * @param {Phrase[]} phrases
 */
function joinPhrases({ name }, phrases) {
  return phrases.length > 0 ? `${printable(name)}: ${commaSeparated(phrases)}` : printable(name);
}

/** @param {Phrase[]} phrases */
function commaSeparated(phrases) {
  return phrases.map(({ text }) => text.trim()).join(', ');
}
