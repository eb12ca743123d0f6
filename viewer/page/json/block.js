// Shows JSON on several lines, optionally highlighting what has changed.

/** @import {Json} from './parse.js' */
import { element, markedIf } from '../util/dom.js';
import { formatJson, printable } from './format.js';
import { childrenOf } from './inspect.js';

const maxInlineLength = 43;

/** Stands for a field that didn't exist before, and therefore differs from every value. */
const absent = { text: '' };

/**
 * Returns a <pre> with the indented value.
 * @param {Json} value
 * @param {Json} before the parts of `value` that differ from this are highlighted
 */
export function jsonBlock(value, before = value) {
  const block = element('pre');
  appendValue(block, value, before, '');
  return block;
}

/**
 * @param {HTMLElement} block
 * @param {Json} value
 * @param {Json} before
 * @param {string} indent
 */
function appendValue(block, value, before, indent) {
  const text = formatJson(value);
  const hasChanged = text !== formatJson(before);
  const children = childrenOf(value);

  // We expand a changed object even if it is short, in order to highlight individual fields.
  const fitsInline = text.length <= maxInlineLength && !(hasChanged && value.fields);
  if (fitsInline || children.length === 0) {
    block.append(markedIf(text, hasChanged));
    return;
  }

  const isObject = value.fields !== undefined;
  const oldChildren = new Map(childrenOf(before));
  const innerIndent = `${indent}  `;

  block.append(isObject ? '{' : '[');
  for (const [name, child] of children) {
    block.append('\n', innerIndent, isObject ? `${printable(name)}: ` : '');
    appendValue(block, child, oldChildren.get(name) ?? absent, innerIndent);
  }
  block.append('\n', indent, isObject ? '}' : ']');
}
