// Undoes this user's edits while preserving everyone else's. The browser's built-in undo is unaware
// of remote edits, and would put characters in the wrong places.

import { positionOfErased } from './text.js';

/** @import {Draft} from './draft.js' */
/** @import {Character} from './text.js' */

/**
 * Records that the user replaced some characters with others.
 * @typedef {object} Change
 * @property {Character[]} erased
 * @property {Character[]} inserted
 */

/**
 * Splits erased characters into the runs that were adjacent when they were erased.
 * @param {Character[]} erased
 */
function adjacentRuns(erased) {
  /** @type {Character[][]} */
  const runs = [];

  for (const character of erased) {
    const run = runs.at(-1);
    if (run && character.left === run.at(-1)) {
      run.push(character);
    } else {
      runs.push([character]);
    }
  }
  return runs;
}

export class UndoManager {
  #draft;

  /** @type {Change[]} */
  #undoStack = [];

  /** @type {Change[]} */
  #redoStack = [];

  /** @param {Draft} draft */
  constructor(draft) {
    this.#draft = draft;
  }

  /**
   * Remembers a change by the user, after which there is nothing to redo.
   * @param {Change} change
   */
  record(change) {
    this.#undoStack.push(change);
    this.#redoStack = [];
  }

  /** Returns the new position of the cursor, or undefined if the text hasn't changed. */
  undo() {
    return this.#revertLatest(this.#undoStack, this.#redoStack);
  }

  /** Returns the same as undo(). */
  redo() {
    return this.#revertLatest(this.#redoStack, this.#undoStack);
  }

  /**
   * Reverts the latest change on one stack, and pushes its inverse onto the other.
   * @param {Change[]} from
   * @param {Change[]} to
   */
  #revertLatest(from, to) {
    const change = from.pop();
    if (!change) return undefined;

    // Other users may have erased some of the inserted characters by now.
    const inserted = new Set(change.inserted);
    const survivors = this.#draft.characters.filter((character) => inserted.has(character));
    to.push({ erased: survivors, inserted: change.erased });

    const cursorAfterErasing = this.#erase(inserted);
    const cursorAfterRestoring = this.#restore(change.erased);
    return cursorAfterRestoring ?? cursorAfterErasing;
  }

  /**
   * Erases characters, which remote insertions may have split into several ranges. Returns the
   * position of the last range, if any.
   * @param {Set<Character>} unwanted
   */
  #erase(unwanted) {
    const { characters } = this.#draft;
    let cursor;

    for (let at = 0; at < characters.length; at++) {
      let erasedCount = 0;
      while (unwanted.has(characters[at + erasedCount])) erasedCount++;
      if (erasedCount === 0) continue;

      this.#draft.edit({ at, erasedCount, inserted: [] });
      cursor = at;
    }
    return cursor;
  }

  /**
   * Puts erased characters back, and returns the position after the last one, if any.
   * @param {Character[]} erased
   */
  #restore(erased) {
    // To the server, these are new characters that this user has typed.
    for (const character of erased) {
      character.author = this.#draft.self;
      character.isUnsent = false;
    }

    let cursor;
    for (const run of adjacentRuns(erased)) {
      const at = positionOfErased(this.#draft.characters, run[0]);
      this.#draft.edit({ at, erasedCount: 0, inserted: run });
      cursor = at + run.length;
    }
    return cursor;
  }
}
