// A text is an array of characters, each with an author. As on the server, a character is a code
// point. Two characters are the same only if they are the same object, which lets an undo find the
// ones that it concerns wherever they have moved.

/** @import {Run, Update} from './server.js' */

/**
 * @typedef {object} Character
 * @property {string} value
 * @property {number} author
 * @property {boolean} isUnsent whether another server has yet to receive it
 * @property {Character} [left] its left neighbor at the time when it was erased
 *
 * @typedef {object} Edit
 * @property {number} at
 * @property {number} erasedCount
 * @property {Character[]} inserted
 */

/**
 * Splits the server's runs into characters.
 * @param {Run[]} runs
 * @returns {Character[]}
 */
export function charactersOf(runs) {
  return runs.flatMap(([author, text]) =>
    Array.from(text, (value) => ({ value, author, isUnsent: false })),
  );
}

/**
 * Converts one of the server's updates into an edit.
 * @param {Update} update
 * @returns {Edit}
 */
export function editOf([at, erasedCount, runs]) {
  return { at, erasedCount, inserted: charactersOf(runs) };
}

/**
 * Joins characters into a string.
 * @param {Character[]} characters
 */
export function textOf(characters) {
  return characters.map(({ value }) => value).join('');
}

/**
 * Finds the single edit that turns one version of a text into another.
 * @param {string[]} before
 * @param {string[]} after
 * @param {number} cursor its position in `after`
 */
export function findEdit(before, after, cursor) {
  const maxUnchanged = Math.min(before.length, after.length);
  let prefix = 0;
  let suffix = 0;

  const canGrowPrefix = () => prefix + suffix < maxUnchanged && before[prefix] === after[prefix];
  const canGrowSuffix = () =>
    prefix + suffix < maxUnchanged && before.at(-1 - suffix) === after.at(-1 - suffix);

  // If "aa" becomes "aaa", only the cursor can tell us which character is new. It normally follows
  // the edit, so we start by matching what comes after it.
  while (suffix < after.length - cursor && canGrowSuffix()) suffix++;
  while (canGrowPrefix()) prefix++;

  // The edit may also have ended well before the cursor.
  while (canGrowSuffix()) suffix++;

  return {
    at: prefix,
    erasedCount: before.length - prefix - suffix,
    text: after.slice(prefix, after.length - suffix).join(''),
  };
}

/**
 * Changes a text in place, and returns the characters that were erased.
 * @param {Character[]} characters
 * @param {Edit} edit
 */
export function applyEdit(characters, { at, erasedCount, inserted }) {
  const erased = characters.splice(at, erasedCount, ...inserted);

  // An undo will need to know where they belong.
  let left = at > 0 ? characters[at - 1] : undefined;
  for (const character of erased) {
    character.left = left;
    left = character;
  }
  return erased;
}

/**
 * Returns where a position is after an edit. It stays with the character on its left.
 * @param {number} position
 * @param {Edit} edit
 */
export function positionAfter(position, { at, erasedCount, inserted }) {
  if (position <= at) return position;
  if (position < at + erasedCount) return at;
  return position - erasedCount + inserted.length;
}

/**
 * Returns where an erased character belongs: after the nearest surviving character to its left.
 * @param {Character[]} characters
 * @param {Character} erased
 */
export function positionOfErased(characters, erased) {
  for (let left = erased.left; left; left = left.left) {
    const index = characters.indexOf(left);
    if (index !== -1) return index + 1;
  }
  return 0;
}
