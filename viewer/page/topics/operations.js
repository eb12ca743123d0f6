// Puts the operations of key-value stores, and their results, into words.

import { clipped, quoted } from '../text/format.js';

const maxKeyLength = 26;
const plainKey = /^[a-z]{1,12}$/;

/**
 * JSON has a std::variant as an object with one field, which is named after the alternative.
 * @param {Record<string, any>} variant
 */
export function alternativeOf(variant) {
  const [[type, fields]] = Object.entries(variant);
  return { type, fields };
}

/**
 * Describes an operation of a key-value store.
 * @param {Record<string, any>} operation
 */
export function operationWords(operation) {
  const { type, fields } = alternativeOf(operation);
  if (type === 'Get') return `read ${keyText(fields.key)}`;
  if (type === 'Put') return `set ${keyText(fields.key)} to ${quoted(fields.value)}`;
  if (type === 'Append') return `append ${quoted(fields.value)} to ${keyText(fields.key)}`;
  return `${spaced(type)} ${keyText(fields.key)}`;
}

/**
 * Describes the result of such an operation.
 * @param {Record<string, any>} result
 */
export function resultWords(result) {
  const { type, fields } = alternativeOf(result);
  if (type === 'Swapped') return fields.swapped ? 'swapped' : 'not swapped';
  if (type !== 'Found' && type !== 'Value') return spaced(type);
  return fields.value === null ? 'it has no value' : `it is ${quoted(fields.value)}`;
}

/**
 * A key such as x reads well as it is, whereas a key such as "1" could be taken for a value.
 * @param {string} key
 */
export function keyText(key) {
  return plainKey.test(key) ? key : `key ${clipped(JSON.stringify(key), maxKeyLength)}`;
}

/**
 * Turns "NotExecuted" into "not executed".
 * @param {string} typeName
 */
export function spaced(typeName) {
  return typeName.replace(/\B[A-Z]/g, ' $&').toLowerCase();
}
