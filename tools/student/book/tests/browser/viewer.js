// Checks the tours and puzzles, which are pages of the viewer (viewer/).

import { find } from '../../../../../viewer/experiment/dom.js';
import { audit } from './audit.js';
import { windowOf } from './frame.js';
import { expect } from './problems.js';

/** @import {PageWindow} from './frame.js' */

/**
 * The parts of the viewer that we use.
 * @typedef {object} Tour
 * @property {{button: HTMLElement}} player
 *
 * @typedef {object} Puzzle
 * @property {{table: {solution: unknown[]}}} game
 * @property {unknown} [correctGame]
 * @property {(moves: unknown[]) => void} go
 * @property {() => void} hint
 * @property {() => void} compare
 */

/**
 * Waits until a page of the viewer has started, and returns the object that controls it.
 * @param {PageWindow} window
 * @returns {Promise<Tour | Puzzle | {}>}
 */
function viewerIn(window) {
  return Reflect.get(window, 'ready');
}

/**
 * Checks a tour that plays inside a lesson.
 * @param {HTMLIFrameElement} frame
 */
export async function checkEmbeddedTour(frame) {
  const window = windowOf(frame);
  const { player } = /** @type {Tour} */ (await viewerIn(window));

  frame.scrollIntoView();
  player.button.click();
  expect(player.button.textContent === 'Next', 'it ignores the preference for reduced motion');

  // By the time that we see the tour's answer, so has book.js.
  await new Promise((resolve) => {
    window.parent.addEventListener('message', resolve, { once: true });
    window.postMessage('height', '*');
  });
  expect(frame.clientHeight === window.document.body.offsetHeight, "its frame doesn't fit it");

  await audit(window);
}

/**
 * Audits a puzzle with a hint for its last move, after the win, and in the comparison with the
 * correct protocol.
 * @param {PageWindow} window
 * @param {Puzzle} puzzle
 */
async function checkPuzzle(window, puzzle) {
  const { solution } = puzzle.game.table;

  puzzle.go(solution.slice(0, -1));
  puzzle.hint();
  await audit(window);

  puzzle.go(solution);
  await audit(window);

  if (puzzle.correctGame) {
    puzzle.compare();
    await audit(window);
  }
}

/**
 * Checks a tour or puzzle that is a page of its own.
 * @param {PageWindow} window
 */
export async function checkViewerPage(window) {
  const viewer = await viewerIn(window);
  if ('game' in viewer && viewer.game) {
    await checkPuzzle(window, viewer);
    return;
  }

  // We switch to the diagram, since the lessons already show the animation.
  if ('player' in viewer && viewer.player) find('#toggle', window.document).click();
  await audit(window);
}
