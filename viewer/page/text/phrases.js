// Flattens the content of a message into phrases, from which summaries.js picks a few.

/** @import {Json} from '../json/parse.js' */
/** @import {Names} from './names.js' */
import { formatJson, printable, shortDigest, unquoted } from '../json/format.js';
import { stringIn } from '../json/inspect.js';
import { binaryPlaceholder } from './format.js';

/**
 * @typedef {object} Phrase
 * @property {string} text such as 'term 1', 'granted', '"x=1"' or '3 entries'
 * @property {string} [field] the name with which the text of a number begins
 * @property {boolean} [isNumeric] numbers are the first to go when a label must be short
 * @property {boolean} [isNoise] binary data or a random id, which tells a reader nothing
 * @property {Phrase} [list] stands for the list that has this phrase, as in '2 entries'
 */

const fieldsWithNodeIds = [
  'voted_for',
  'leader',
  'primary',
  'coordinator',
  'worker',
  'target',
  'prober',
  'member',
  'process',
  'node',
];

/** In these fields, even an empty string is worth showing. */
const fieldsWithUserData = ['value', 'text'];

/** Of a longer list of objects, we give only the length. */
const maxListedObjects = 2;

/** No count or index in a test has this many digits. */
const randomId = /\d{9}/;

/**
 * Returns the tag of the node that a field refers to, or undefined if it holds something else.
 * @param {string} name
 * @param {Json} value
 * @param {Names} names
 */
export function tagInField(name, value, names) {
  const id = unquoted(value);
  return fieldsWithNodeIds.includes(name) && names.has(id) ? names.tag(id) : undefined;
}

/**
 * Returns a phrase for each of the innermost values.
 * @param {Json} value
 * @param {Names} names
 * @param {string} name the field that holds the value, if any
 * @returns {Phrase[]}
 */
export function phrasesOf(value, names, name = '') {
  const { fields, items } = value;

  if (fields && !isMapWithNumericKeys(value) && !shortDigest(value)) {
    const phrases = phrasesOfFields(fields, names);
    const isTypeInVariant = /^[A-Z]/.test(name);
    return isTypeInVariant ? [{ text: name }, ...phrases] : phrases;
  }

  // A list of numbers stays in one piece.
  if (items && !items.every(({ text }) => startsWithDigit(text))) {
    return phrasesOfItems(items, names, name);
  }

  const phrase = singlePhrase(value, names, name);
  return phrase ? [phrase] : [];
}

/**
 * @param {Json[]} items
 * @param {Names} names
 * @param {string} name
 * @returns {Phrase[]}
 */
function phrasesOfItems(items, names, name) {
  const list = { text: `${items.length} ${name}` };
  if (items.length > maxListedObjects && items[0].fields) return [list];

  const phrases = items.flatMap((item) => phrasesOf(item, names, name));
  return items.length > 1 ? phrases.map((phrase) => ({ ...phrase, list })) : phrases;
}

/**
 * If a nested field has the same name as an outer one, we say where it is, as in 'entries.term 1'.
 * @param {[string, Json][]} fields
 * @param {Names} names
 * @returns {Phrase[]}
 */
function phrasesOfFields(fields, names) {
  const outerNames = fields.map(([key]) => printable(key));

  return fields.flatMap(([key, value]) => {
    const name = printable(key);
    return phrasesOf(value, names, name).map((phrase) => {
      const { field, text } = phrase;
      const isAmbiguous = field !== undefined && field !== name && outerNames.includes(field);
      return isAmbiguous ? { ...phrase, field: name, text: `${name}.${text}` } : phrase;
    });
  });
}

/**
 * Returns null for an empty value.
 * @param {Json} value
 * @param {Names} names
 * @param {string} name
 * @returns {Phrase | null}
 */
function singlePhrase(value, names, name) {
  const text = formatJson(value);
  if (text === '[]' || text === 'null') return null;
  if (text === '""') return fieldsWithUserData.includes(name) ? { text } : null;
  if (text === 'true') return { text: name };
  if (text === 'false') return { text: `${name} false` };

  const tag = tagInField(name, value, names);
  if (tag) return { text: `${name} ${tag}`, field: name, isNumeric: true };

  const string = stringIn(value);
  if (string === undefined || isIdOrDuration(string)) {
    const isNoise = randomId.test(text);
    return { text: `${name} ${unquoted(value)}`, field: name, isNumeric: true, isNoise };
  }

  const isBinary = text.includes('\\u00');
  return isBinary ? { text: binaryPlaceholder, isNoise: true } : { text };
}

/**
 * JSON has large ids and durations as strings, such as "0x1dbc7a41" and "1.5ms".
 * @param {string} string
 */
function isIdOrDuration(string) {
  return string.startsWith('0x') || /^[\d.]+[nuµm]?s$/.test(string);
}

/** @param {Json} value */
function isMapWithNumericKeys({ fields }) {
  return startsWithDigit(fields?.[0]?.[0]);
}

/** @param {string | undefined} text */
function startsWithDigit(text) {
  return /^\d/.test(text ?? '');
}
