// Shows a state as a tree, in which each value is a button.

/** @import {Subtree} from '../run/paths.js' */
import { isWithin, subtreesOf } from '../run/paths.js';
import { element, markedIf, setChildren, span } from '../util/dom.js';
import { linkButton } from '../util/widgets.js';
import { shortValue } from './value_text.js';

const maxPreviewLength = 72;
const maxLeafLength = 400;

/** Of a longer list or map, we show the end and the changed items until the reader asks for all. */
const maxItems = 12;

export class Tree {
  #changedPaths;
  #choices;
  #onPick;

  /**
   * @param {string[]} changedPaths
   * @param {Map<string, boolean>} choices whether the reader has opened or closed a path
   * @param {(path: string) => void} onPick
   */
  constructor(changedPaths, choices, onPick) {
    this.#changedPaths = changedPaths;
    this.#choices = choices;
    this.#onPick = onPick;
  }

  /**
   * Returns the list of a subtree's parts.
   * @param {Subtree} parent
   * @returns {HTMLElement}
   */
  listOf(parent) {
    const all = subtreesOf(parent);
    const changed = all.filter((each) => this.#containsChange(each)).slice(0, maxItems);
    const kept = new Set([...changed, ...all.slice(-maxItems)]);
    const shown = parent.path === '' ? all : all.filter((each) => kept.has(each));

    const list = element('ul', { class: 'tree' });
    const more = linkButton(`show all ${all.length}`, () => {
      setChildren(list, ...all.map((each) => this.#itemOf(each)));
      list.querySelector('button')?.focus();
    });

    const items = shown.map((each) => this.#itemOf(each));
    setChildren(list, shown.length < all.length && element('li', {}, more), ...items);
    return list;
  }

  /** @param {Subtree} subtree */
  #itemOf(subtree) {
    const { path, name, json } = subtree;
    const hasParts = /^[[{][^\]}]/.test(json);
    const isChanged =
      this.#containsChange(subtree) || this.#changedPaths.some((outer) => isWithin(path, outer));

    const text = shortValue(json, hasParts ? maxPreviewLength : maxLeafLength);
    const attributes = { class: 'value', 'data-path': path, onclick: () => this.#onPick(path) };
    const content = [span('name', name), ' ', span('preview', markedIf(text, isChanged))];
    const item = element('li', {}, element('button', attributes, ...content));

    if (hasParts) this.#makeExpandable(item, subtree);
    return item;
  }

  /**
   * A subtree starts out open if a change is inside it. Its parts are made only once it opens.
   * @param {HTMLElement} item
   * @param {Subtree} subtree
   */
  #makeExpandable(item, subtree) {
    const { path } = subtree;
    const toggle = element('button', { class: 'expander', 'aria-label': `parts of ${path}` });
    item.prepend(toggle);

    /** @param {boolean} isOpen */
    const setOpen = (isOpen) => {
      toggle.ariaExpanded = String(isOpen);
      item.querySelector('ul')?.remove();
      if (isOpen) item.append(this.listOf(subtree));
    };
    toggle.addEventListener('click', () => {
      const isOpen = toggle.ariaExpanded !== 'true';
      this.#choices.set(path, isOpen);
      setOpen(isOpen);
    });

    const hasChangedPart = this.#containsChange(subtree) && !this.#changedPaths.includes(path);
    setOpen(this.#choices.get(path) ?? hasChangedPart);
  }

  /** @param {Subtree} subtree */
  #containsChange({ path }) {
    return this.#changedPaths.some((changed) => isWithin(changed, path));
  }
}
