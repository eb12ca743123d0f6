// The page's copy of the document. It is ahead of the server by the user's latest edits, and behind
// it by any updates that we have yet to apply.

import { applyEdit, editOf, positionAfter, textOf } from './text.js';

/** @import {Cursor, LocalEdit, Reply} from './server.js' */
/** @import {Character, Edit} from './text.js' */

export class Draft {
  /** @type {Character[]} */
  characters = [];

  /** @type {LocalEdit[]} the edits that the server hasn't acknowledged, oldest first */
  pendingEdits = [];

  /** @type {Cursor[]} those of the other authors */
  cursors = [];

  /** @type {string[]} the authors' names */
  people = [];

  /** The author who uses this page. */
  self = 0;

  /**
   * Applies an edit by the user and queues it for the server. Returns the erased characters.
   * @param {Edit} edit
   */
  edit(edit) {
    this.pendingEdits.push([edit.at, edit.erasedCount, textOf(edit.inserted)]);
    this.cursors = this.cursors.map(([author, at]) => [author, positionAfter(at, edit)]);
    return applyEdit(this.characters, edit);
  }

  /**
   * Catches up with the server, and returns the edits that this took.
   * @param {Reply} reply
   * @returns {Edit[]}
   */
  update(reply) {
    this.people = reply.people;
    this.self = reply.self;
    this.cursors = reply.cursors;

    const edits = reply.updates.map(editOf);
    for (const edit of edits) applyEdit(this.characters, edit);

    for (const [position, character] of this.characters.entries()) {
      character.isUnsent = reply.unsent.some(([begin, end]) => begin <= position && position < end);
    }
    return edits;
  }
}
