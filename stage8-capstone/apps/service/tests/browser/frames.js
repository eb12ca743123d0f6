// Lets dashboard.js examine the page at another size or with other colors, and audit it.

import { expect, waitUntil } from '../../../../../runtime/http/tests/steps.js';
import { element } from '../../../../../viewer/experiment/dom.js';

/**
 * The part of axe-core's interface that we use.
 * @typedef {{run: (options: object) => Promise<{violations: Violation[]}>}} Axe
 * @typedef {{id: string, nodes: {target: string[], failureSummary: string}[]}} Violation
 */

const axeAddress = '/.lab/node_modules/axe-core/axe.min.js';
const axeOptions = {
  runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'],
  resultTypes: ['violations'],
};

/**
 * Opens another dashboard in a frame, and closes it again after `examine`.
 * @param {{width: number, height: number, scheme: string}} screen
 * @param {(page: Document) => Promise<void>} examine
 */
export async function inFrame({ width, height, scheme }, examine) {
  // With a query, visit.cc serves the page without this test.
  const frame = element('iframe', { src: '/?plain', width: `${width}`, height: `${height}` });
  Object.assign(frame.style, { position: 'fixed', top: '0', colorScheme: scheme });
  document.body.append(frame);

  await waitUntil(() => Boolean(frame.contentDocument?.querySelector('.server')));
  const query = frame.contentWindow?.matchMedia(`(prefers-color-scheme: ${scheme})`);
  expect(query?.matches === true, `the browser doesn't switch to ${scheme} colors`);

  await examine(/** @type {Document} */ (frame.contentDocument));
  frame.remove();
}

/**
 * Fails unless axe-core finds that the page meets WCAG 2.1 at level AA.
 * @param {Document} page
 */
export async function expectAccessible(page) {
  const response = await fetch(axeAddress);
  expect(response.ok, 'axe-core is missing; ./lab test service installs it');

  /** @type {Axe} */
  const axe = page.defaultView?.eval(`${await response.text()}\n;axe`);
  const { violations } = await axe.run(axeOptions);

  const findings = violations.map(({ id, nodes: [example] }) => {
    return `${id} at ${example.target}: ${example.failureSummary}`;
  });
  expect(findings.length === 0, findings.join('; '));
}
