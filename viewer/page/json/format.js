// Turns parsed JSON into text for people.

/** @import {Json} from './parse.js' */
import { stringIn } from './inspect.js';

const shownDigestDigits = 8;

/** Matches one character in the source of a string: an escaped byte, another escape, or itself. */
const sourceCharacter = /\\u00..|\\.|./gsu;

/**
 * Formats a value on one line without quoting its names, as in {number: 1, entry: "one"}.
 * @param {Json | null | undefined} value
 * @returns {string}
 */
export function formatJson(value) {
  if (value?.items) return `[${value.items.map(formatJson).join(', ')}]`;
  if (!value?.fields) return value?.text ?? '';

  const fields = value.fields.map(([name, inner]) => `${printable(name)}: ${formatJson(inner)}`);
  return shortDigest(value) ?? `{${fields.join(', ')}}`;
}

/**
 * Like formatJson(), but a string loses its quotes.
 * @param {Json | null | undefined} value
 */
export function unquoted(value) {
  const text = formatJson(value);
  return text.startsWith('"') ? text.slice(1, -1) : text;
}

/**
 * Escapes control characters.
 * @param {string} text
 */
export function printable(text) {
  return text.replace(/\p{Cc}/gu, (character) => `\\x${hexByte(character.charCodeAt(0))}`);
}

/**
 * Abbreviates a digest or signature as runtime/trace/digests.h does. Returns undefined for any
 * other value.
 * @param {Json} value
 */
export function shortDigest({ fields }) {
  if (fields?.length !== 1) return undefined;
  const [[name, bytes]] = fields;
  if (name !== 'bytes' || stringIn(bytes) === undefined) return undefined;

  const characters = unquoted(bytes).match(sourceCharacter) ?? [];
  const digits = characters.map(hexDigitsOf).join('');
  return digits.length > shownDigestDigits ? digits.slice(0, shownDigestDigits) : undefined;
}

/**
 * A trace keeps valid UTF-8 as it is, and writes any other byte as an escape such as \u00ff.
 * @param {string} character one character or escape sequence of a string literal
 */
function hexDigitsOf(character) {
  if (character.startsWith('\\u00')) return character.slice(-2);

  const bytes = new TextEncoder().encode(JSON.parse(`"${character}"`));
  return Array.from(bytes, hexByte).join('');
}

/** @param {number} byte */
function hexByte(byte) {
  return byte.toString(16).padStart(2, '0');
}
