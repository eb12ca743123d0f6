// Shows JSON on several lines.

/** @import {Json} from './parse.js' */
import { element } from '../util/dom.js';
import { formatJson, printable } from './format.js';
import { childrenOf } from './inspect.js';

const maxInlineLength = 43;

/**
 * Returns a <pre> with the indented value.
 * @param {Json} value
 */
export function jsonBlock(value) {
  return element('pre', {}, indented(value, ''));
}

/**
 * @param {Json} value
 * @param {string} indent
 * @returns {string}
 */
function indented(value, indent) {
  const text = formatJson(value);
  const children = childrenOf(value);
  if (text.length <= maxInlineLength || children.length === 0) return text;

  const innerIndent = `${indent}  `;
  const lines = children.map(([name, child]) => {
    const label = value.fields ? `${printable(name)}: ` : '';
    return innerIndent + label + indented(child, innerIndent);
  });

  const [opening, closing] = value.fields ? '{}' : '[]';
  return [opening, ...lines, indent + closing].join('\n');
}
