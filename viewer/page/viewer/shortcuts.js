// Keyboard shortcuts, and the help dialog that lists them.

import { legend } from '../diagram/legend.js';
import { byId, element } from '../util/dom.js';
import { button, checkbox } from '../util/widgets.js';

/**
 * @typedef {object} Shortcut
 * @property {string} label the keys, as the help shows them
 * @property {string} meaning
 * @property {Record<string, () => unknown>} actions by the value of KeyboardEvent.key
 * @property {() => boolean} [isEnabled]
 */

/** Inside these elements, the arrow keys scroll or move a slider. */
const arrowKeyOwners = '#player input, .game #panel, .game .scroller';

export class Shortcuts {
  /** The reader can turn these off, since they interfere with speech input. */
  #usesCharacterKeys = true;
  #dialog = /** @type {HTMLDialogElement} */ (byId('help'));
  #shortcuts;
  #introduction;

  /**
   * Starts listening to the keyboard.
   * @param {Shortcut[]} shortcuts
   * @param {string[]} introduction the paragraphs at the top of the help
   */
  constructor(shortcuts, introduction) {
    const help = { label: '?', meaning: 'this help', actions: { '?': () => this.toggleHelp() } };
    /** @type {Shortcut[]} */
    const all = [...shortcuts, help];

    this.#shortcuts = all;
    this.#introduction = introduction;
    document.addEventListener('keydown', (event) => this.#handle(event));
  }

  helpButton() {
    return button('help ( ? )', () => this.toggleHelp());
  }

  toggleHelp() {
    if (this.#dialog.open) {
      this.#dialog.close();
      return;
    }

    const rows = this.#shortcuts.map(({ label, meaning }) =>
      element('tr', {}, element('th', {}, label), element('td', {}, meaning)),
    );
    const option = checkbox('single-character shortcuts', this.#usesCharacterKeys, (isChecked) => {
      this.#usesCharacterKeys = isChecked;
    });

    this.#dialog.replaceChildren(
      element('h2', {}, 'How to read this'),
      ...this.#introduction.map((text) => element('p', {}, text)),
      element('table', { class: 'keys' }, ...rows),
      option,
      legend(),
      button('close', () => this.#dialog.close()),
    );
    this.#dialog.showModal();
  }

  /** @param {KeyboardEvent} event */
  #handle(event) {
    const shortcut = this.#shortcuts.find(
      ({ actions, isEnabled }) => event.key in actions && isEnabled?.() !== false,
    );
    if (!shortcut || this.#isMeantForBrowser(event)) return;

    event.preventDefault();
    shortcut.actions[event.key]();
  }

  /** @param {KeyboardEvent} event */
  #isMeantForBrowser({ key, target, ctrlKey, metaKey, altKey }) {
    if (ctrlKey || metaKey || altKey) return true;
    if (key.length === 1 && !this.#usesCharacterKeys) return true;
    if (this.#dialog.open) return key !== '?';

    if (!(target instanceof Element)) return false;
    if (target.matches('input[type=search]')) return true;
    if ((key === 'ArrowUp' || key === 'ArrowDown') && target.closest('#panel')) return true;
    return key.startsWith('Arrow') && target.closest(arrowKeyOwners) !== null;
  }
}
