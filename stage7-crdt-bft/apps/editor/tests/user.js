// Imitates a person who uses one of the editors, which runs in a frame of the test's page.

import { expect, pause } from '../../../../runtime/http/tests/steps.js';
import { element, find } from '../../../../viewer/experiment/dom.js';

export class User {
  #frame;

  /**
   * @param {string} name
   * @param {number} server
   */
  constructor(name, server) {
    this.name = name;
    this.#frame = element('iframe', { src: `/${server}/`, width: '440', height: '800' });
    document.body.append(this.#frame);
  }

  get #document() {
    return /** @type {Document} */ (this.#frame.contentDocument);
  }

  /** @returns {HTMLTextAreaElement} */
  get #area() {
    return this.find('#area');
  }

  get isConnected() {
    return this.#document.getElementById('name')?.textContent === this.name;
  }

  get text() {
    return this.#area.value;
  }

  get textBeforeCursor() {
    return this.text.slice(0, this.#area.selectionEnd);
  }

  /**
   * @template {Element} [T=HTMLElement]
   * @param {string} selector
   * @returns {T}
   */
  find(selector) {
    return find(selector, this.#document);
  }

  /**
   * Returns the text of each element that matches a selector.
   * @param {string} selector
   */
  read(selector) {
    return Array.from(this.#document.querySelectorAll(selector), (found) => found.textContent);
  }

  /** @param {string} word */
  moveCursorAfter(word) {
    const offset = this.text.indexOf(word) + word.length;
    this.#area.setSelectionRange(offset, offset);
  }

  /** @param {string} text */
  replaceSelection(text) {
    const area = this.#area;
    area.focus();
    area.setRangeText(text, area.selectionStart, area.selectionEnd, 'end');
    area.dispatchEvent(new Event('input'));
  }

  /** @param {{times: number}} options */
  pressBackspace({ times }) {
    for (let count = 0; count < times; count++) {
      this.#area.selectionStart -= 1;
      this.replaceSelection('');
    }
  }

  /** @param {{times: number}} options */
  undo({ times }) {
    for (let count = 0; count < times; count++) this.#pressShortcut({ key: 'z' });
  }

  /** @param {{times: number}} options */
  redo({ times }) {
    for (let count = 0; count < times; count++) this.#pressShortcut({ key: 'Z', shiftKey: true });
  }

  /** @param {'first' | 'latest'} version */
  slideHistoryTo(version) {
    /** @type {HTMLInputElement} */
    const slider = this.find('#slider');
    slider.value = version === 'first' ? slider.min : slider.max;
    slider.dispatchEvent(new Event('input'));
  }

  /** @param {KeyboardEventInit} keys those that are pressed along with Ctrl */
  #pressShortcut(keys) {
    const event = new KeyboardEvent('keydown', { ...keys, ctrlKey: true, cancelable: true });
    this.#area.dispatchEvent(event);
    expect(event.defaultPrevented, 'the browser does its own undo, too');
  }
}

/**
 * Has several users type at the same time, and checks that nobody's cursor is disturbed.
 * @param {...[user: User, text: string]} tasks
 */
export async function typeConcurrently(...tasks) {
  const typists = tasks.map(([user, text]) => ({ user, remaining: [...text], typed: '' }));

  while (typists.some(({ remaining }) => remaining.length > 0)) {
    for (const typist of typists) {
      const { user, remaining } = typist;
      const character = remaining.shift();
      if (character === undefined) continue;

      user.replaceSelection(character);
      typist.typed += character;
      expect(
        user.textBeforeCursor.endsWith(typist.typed),
        `after "${typist.typed}", ${user.name}'s cursor follows "${user.textBeforeCursor}"`,
      );
    }
    await pause();
  }
}
