// Formats the values in a node's state.

import { formatJson } from '../json/format.js';
import { parseJson } from '../json/parse.js';
import { clipped, withoutBinary } from '../text/format.js';

/**
 * Returns the value on one line, or "(absent)" if it doesn't exist.
 * @param {string} json
 * @param {number} maxLength
 */
export function shortValue(json, maxLength) {
  if (json === '') return '(absent)';
  return clipped(withoutBinary(formatJson(parseJson(json))), maxLength);
}
