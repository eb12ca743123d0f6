// The frame in which we open the pages of the book.

import { find } from '../../../../../viewer/experiment/dom.js';

/** @typedef {Window & typeof globalThis} PageWindow */

/**
 * Opens a page and waits until it has loaded.
 * @param {string} page its path within the book
 */
export async function openPage(page) {
  /** @type {HTMLIFrameElement} */
  const frame = find('iframe');

  await new Promise((resolve) => {
    frame.addEventListener('load', resolve, { once: true });
    frame.src = `/course/${page}`;
  });
  return windowOf(frame);
}

/**
 * Returns the window of a frame that has loaded.
 * @param {HTMLIFrameElement} frame
 */
export function windowOf(frame) {
  return /** @type {PageWindow} */ (frame.contentWindow);
}

/**
 * Waits until the page is about to be painted again.
 * @param {Window} window
 */
export function nextAnimationFrame(window) {
  return new Promise((resolve) => window.requestAnimationFrame(resolve));
}
