// Runs axe-core on a page in its current state.

import { findAll } from '../../../../../viewer/experiment/dom.js';
import { nextAnimationFrame } from './frame.js';
import { report } from './problems.js';

/** @import {PageWindow} from './frame.js' */

/**
 * The part of axe-core's interface that we use.
 * @typedef {{run: (options: object) => Promise<{violations: Violation[]}>}} Axe
 *
 * @typedef {object} Violation
 * @property {string} id
 * @property {string} impact
 * @property {{target: string[], failureSummary: string}[]} nodes
 */

const axeAddress = '/axe.js';
const axeOptions = {
  runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'],
  resultTypes: ['violations'],
  iframes: false,
};
const intolerableImpacts = ['serious', 'critical'];

/**
 * Loads axe-core into a page, unless it is already there.
 * @param {PageWindow & {axe?: Axe}} window
 * @returns {Promise<Axe>}
 */
async function axeIn(window) {
  if (window.axe) return window.axe;

  const response = await fetch(axeAddress);
  if (!response.ok) throw new Error(`cannot load ${axeAddress}: status ${response.status}`);

  const source = await response.text();

  // The source defines the global `axe`, which the last statement makes the result.
  return window.eval(`${source}\n;axe`);
}

/**
 * Reveals whatever is folded away, and lets the page come to rest.
 * @param {PageWindow} window
 */
async function unfoldEverything(window) {
  for (const details of findAll('details:not(.menu)', window.document)) {
    details.setAttribute('open', '');
  }

  // It takes two frames for book.js to observe the new sizes.
  await nextAnimationFrame(window);
  await nextAnimationFrame(window);

  for (const animation of window.document.getAnimations()) animation.cancel();
}

/**
 * Reports each kind of serious accessibility problem on the page, with one example.
 * @param {PageWindow} window
 */
export async function audit(window) {
  const axe = await axeIn(window);
  await unfoldEverything(window);
  const { violations } = await axe.run(axeOptions);

  for (const { id, impact, nodes } of violations) {
    if (!intolerableImpacts.includes(impact)) continue;

    const [example] = nodes;
    report(`${id}, ${nodes.length} times, such as ${example.target}. ${example.failureSummary}`);
  }
}
