// Runs axe-core on a page in its current state.

import { findAll } from '../../dom.js';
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

const axeResponse = await fetch('/axe.js');
const axeSource = await axeResponse.text();

const axeOptions = {
  runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'],
  resultTypes: ['violations'],
  iframes: false,
};
const intolerableImpacts = ['serious', 'critical'];

/**
 * @param {PageWindow & {axe?: Axe}} window
 * @returns {Axe}
 */
function axeIn(window) {
  return window.axe ?? window.eval(`${axeSource}\n;axe`);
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

/** @param {PageWindow} window */
export async function audit(window) {
  await unfoldEverything(window);
  const { violations } = await axeIn(window).run(axeOptions);

  for (const { id, impact, nodes } of violations) {
    if (!intolerableImpacts.includes(impact)) continue;

    const [example] = nodes;
    report(`${id}, ${nodes.length} times, such as ${example.target}. ${example.failureSummary}`);
  }
}
