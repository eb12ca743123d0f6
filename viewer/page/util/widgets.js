// Small controls that several parts of the page use.

/** @import {Child} from './dom.js' */
import { element } from './dom.js';

const copiedNoticeMs = 1500;

/** The titles of the folds that the reader has opened. */
const openFolds = new Set();

/**
 * A plain button.
 * @param {string} text
 * @param {() => unknown} onclick
 */
export function button(text, onclick) {
  return element('button', { onclick }, text);
}

/**
 * A button that looks like a link.
 * @param {string} text
 * @param {() => unknown} onclick
 */
export function linkButton(text, onclick) {
  return element('button', { class: 'link', onclick }, text);
}

/**
 * A checkbox inside its label.
 * @param {string} text
 * @param {boolean} isChecked
 * @param {(isChecked: boolean) => void} onChange
 */
export function checkbox(text, isChecked, onChange) {
  const input = element('input', { type: 'checkbox', checked: isChecked });
  input.addEventListener('change', () => onChange(input.checked));
  return element('label', {}, input, ` ${text}`);
}

/**
 * A drop-down menu.
 * @param {string} title
 * @param {Child[]} items
 */
export function menu(title, items) {
  const summary = element('summary', {}, title);
  return element('details', { class: 'menu' }, summary, element('div', {}, ...items));
}

/**
 * A collapsible section. It starts out open if the reader left the last one of that title open.
 * @param {string} title
 * @param {...Child} children
 */
export function fold(title, ...children) {
  const attributes = { class: 'fold', open: openFolds.has(title) };
  const details = element('details', attributes, element('summary', {}, title), ...children);

  details.addEventListener('toggle', () => {
    if (details.open) {
      openFolds.add(title);
    } else {
      openFolds.delete(title);
    }
  });
  return details;
}

/**
 * A button that copies a text, and briefly confirms that it has done so.
 * @param {string} text what the button puts on the clipboard
 * @param {string} label
 */
export function copyButton(text, label = 'copy') {
  const created = button(label, async () => {
    await copyToClipboard(text);
    created.textContent = 'copied';
    setTimeout(() => {
      created.textContent = label;
    }, copiedNoticeMs);
  });
  return created;
}

/** @param {string} text */
async function copyToClipboard(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // A browser may deny a local file access to the clipboard, yet allow it to copy a selection.
    const area = element('textarea', {}, text);
    document.body.append(area);
    area.select();
    document.execCommand('copy');
    area.remove();
  }
}
