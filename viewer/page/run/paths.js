// Finds the parts of a node's state, and the differences between two of its states. Paths are
// written as in runtime/trace/changes.h, so that they match those in a report.

import { printable } from '../json/format.js';
import { itemsOf } from '../json/items.js';

/**
 * A view has paths such as "values.x" or "log[3]", where lists count from 1 and a `log` from its
 * sibling `first`. Members have paths as in C++, such as "followers_[4].next".
 * @typedef {'view' | 'members'} Layer
 */

/**
 * A state, or any value inside it.
 * @typedef {object} Subtree
 * @property {Layer} layer
 * @property {string} path '' for the whole state
 * @property {string} name the last component of the path
 * @property {string} json
 * @property {number} firstIndex the index of an array's first element
 */

/**
 * `before` is '' for a value that was added, and `after` for one that was removed.
 * @typedef {{path: string, before: string, after: string}} Change
 */

/** A short list among the members is often a set, whose positions mean nothing. */
const maxShortListLength = 40;

/**
 * Returns the subtree that stands for a whole state.
 * @param {string} json
 * @param {Layer} layer
 * @returns {Subtree}
 */
export function rootOf(json, layer) {
  return { layer, path: '', name: '', json, firstIndex: layer === 'view' ? 1 : 0 };
}

/**
 * Returns the fields of an object, or the elements of an array.
 * @param {Subtree} parent
 * @returns {Subtree[]}
 */
export function subtreesOf({ layer, path, json, firstIndex }) {
  const items = itemsOf(json);
  const isArray = json.startsWith('[');

  return items.map(([key, value], position) => {
    const name = isArray ? `[${firstIndex + position}]` : printable(key);
    const isSubscript = isArray || (layer === 'members' && name.startsWith('['));
    const separator = isSubscript || path === '' ? '' : '.';

    const child = { ...rootOf(value, layer), path: path + separator + name, name };
    if (layer === 'view' && key === 'log') {
      const first = Number(items.find(([sibling]) => sibling === 'first')?.[1]);
      if (Number.isInteger(first)) child.firstIndex = first;
    }
    return child;
  });
}

/**
 * Whether `path` is `outer` or leads into it.
 * @param {string} path
 * @param {string} outer
 */
export function isWithin(path, outer) {
  if (!path.startsWith(outer)) return false;
  return outer === '' || ['', '.', '['].includes(path.charAt(outer.length));
}

/**
 * Returns the JSON at a path, or '' if there is nothing.
 * @param {Subtree} tree
 * @param {string} path
 * @returns {string}
 */
export function valueAt(tree, path) {
  if (tree.path === path) return tree.json;

  // The key "a.b" looks like a path into the key "a", so several subtrees may match.
  const candidates = subtreesOf(tree).filter((each) => isWithin(path, each.path));
  return candidates.map((each) => valueAt(each, path)).find(Boolean) ?? '';
}

/**
 * Returns the innermost values in which two states differ.
 * @param {Subtree} before
 * @param {Subtree} after
 * @returns {Change[]}
 */
export function changesBetween(before, after) {
  if (before.json === after.json && before.firstIndex === after.firstIndex) return [];
  if (!areComparableByParts(before, after)) {
    const change = { path: after.path, before: before.json, after: after.json };
    return before.json === after.json ? [] : [change];
  }

  const old = new Map(subtreesOf(before).map((each) => [each.path, each]));
  const now = new Map(subtreesOf(after).map((each) => [each.path, each]));

  return [...new Set([...old.keys(), ...now.keys()])].flatMap((path) => {
    const absent = { ...after, path, json: '' };
    return changesBetween(old.get(path) ?? absent, now.get(path) ?? absent);
  });
}

/**
 * @param {Subtree} before
 * @param {Subtree} after
 */
function areComparableByParts({ json: before, layer }, { json: after }) {
  if (before.startsWith('{')) return after.startsWith('{');
  if (!before.startsWith('[') || !after.startsWith('[')) return false;
  return layer === 'view' || Math.max(before.length, after.length) > maxShortListLength;
}
