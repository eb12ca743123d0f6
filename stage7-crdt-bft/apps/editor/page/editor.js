// Keeps the text area and the draft in step. What the user types becomes edits of the draft, and
// the server's updates appear without disturbing her selection.

import { charactersOf, findEdit, positionAfter, textOf } from './text.js';
import { UndoManager } from './undo.js';

/** @import {Draft} from './draft.js' */
/** @import {Reply} from './server.js' */

export class Editor {
  #area;
  #draft;
  #undoManager;
  #onChange;

  /**
   * @param {HTMLTextAreaElement} area
   * @param {Draft} draft
   * @param {() => void} onChange called after each change to the draft
   */
  constructor(area, draft, onChange) {
    this.#area = area;
    this.#draft = draft;
    this.#undoManager = new UndoManager(draft);
    this.#onChange = onChange;

    // An input method can compose one character from several keys, so we wait until it is done.
    area.addEventListener('input', (event) => {
      const isComposing = event instanceof InputEvent && event.isComposing;
      if (!isComposing) this.#readEdit();
    });
    area.addEventListener('compositionend', () => this.#readEdit());

    area.addEventListener('keydown', (event) => this.#handleShortcut(event));
    area.addEventListener('beforeinput', (event) => this.#handleMenuCommand(event));
  }

  /** The position of the user's cursor, in code points. */
  get cursor() {
    return this.#positionOf(this.#area.selectionEnd);
  }

  /** Whether the text area holds input that isn't in the draft yet. */
  get isComposing() {
    return this.#area.value !== textOf(this.#draft.characters);
  }

  makeReadOnly() {
    this.#area.readOnly = true;
  }

  /**
   * Applies the server's updates, and moves the selection along with its characters.
   * @param {Reply} reply
   */
  applyUpdates(reply) {
    let start = this.#positionOf(this.#area.selectionStart);
    let end = this.cursor;

    const edits = this.#draft.update(reply);
    for (const edit of edits) {
      start = positionAfter(start, edit);
      end = positionAfter(end, edit);
    }

    if (edits.length > 0) this.#showDraft(start, end, this.#area.selectionDirection);
    this.#onChange();
  }

  /** Works out what the user has changed in the text area, and applies that to the draft. */
  #readEdit() {
    const before = this.#draft.characters.map(({ value }) => value);
    const { at, erasedCount, text } = findEdit(before, [...this.#area.value], this.cursor);
    if (erasedCount === 0 && text === '') return;

    const inserted = charactersOf([[this.#draft.self, text]]);
    const erased = this.#draft.edit({ at, erasedCount, inserted });
    this.#undoManager.record({ erased, inserted });
    this.#onChange();
  }

  /** @param {KeyboardEvent} event */
  #handleShortcut(event) {
    const hasModifier = (event.ctrlKey || event.metaKey) && !event.altKey;
    if (!hasModifier) return;

    const key = event.key.toLowerCase();
    if (key === 'z') this.#takeOver(event, event.shiftKey ? 'redo' : 'undo');
    if (key === 'y') this.#takeOver(event, 'redo');
  }

  /** @param {InputEvent} event */
  #handleMenuCommand(event) {
    if (event.inputType === 'historyUndo') this.#takeOver(event, 'undo');
    if (event.inputType === 'historyRedo') this.#takeOver(event, 'redo');
  }

  /**
   * Runs our own undo or redo in place of the browser's.
   * @param {Event} event
   * @param {'undo' | 'redo'} command
   */
  #takeOver(event, command) {
    event.preventDefault();

    const cursor = this.#undoManager[command]();
    if (cursor === undefined) return;

    this.#showDraft(cursor, cursor, 'none');
    this.#onChange();
  }

  /**
   * Copies the draft into the text area, and selects a range of it.
   * @param {number} start
   * @param {number} end
   * @param {'forward' | 'backward' | 'none'} direction
   */
  #showDraft(start, end, direction) {
    this.#area.value = textOf(this.#draft.characters);
    this.#area.setSelectionRange(this.#offsetOf(start), this.#offsetOf(end), direction);
  }

  /**
   * Converts one of the text area's offsets, which count UTF-16 code units, to code points.
   * @param {number} offset
   */
  #positionOf(offset) {
    return [...this.#area.value.slice(0, offset)].length;
  }

  /**
   * The inverse of #positionOf().
   * @param {number} position
   */
  #offsetOf(position) {
    return textOf(this.#draft.characters.slice(0, position)).length;
  }
}
