// The browser's half of check-accessibility, which lists the color scheme and the pages to check at
// the end of our address: #SCHEME,PAGE,PAGE...

import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { audit } from './audit.js';
import { checkRunningExperiment, checkStoppedExperiment } from './experiments.js';
import { openPage } from './frame.js';
import { check, expect, submitProblems } from './problems.js';
import { checkSearch } from './search.js';
import { checkStory } from './story.js';
import { checkEmbeddedTour, checkViewerPage } from './viewer.js';

const frontPage = 'index.html';

/** @param {string} page */
async function checkPage(page) {
  const window = await openPage(page);
  const { document } = window;

  // Only the viewer's pages lack the table of contents.
  const chapters = findAll('.md-nav__item--nested > label', document);
  if (chapters.length === 0) {
    await checkViewerPage(window);
    return;
  }

  const areChaptersFocusable = chapters.every((label) => label.tabIndex >= 0);
  expect(areChaptersFocusable, 'a keyboard cannot open the chapters');

  if (page === frontPage) await checkStory(find('.bill', document));

  /** @type {HTMLIFrameElement[]} */
  const tours = findAll('.player', document);
  for (const tour of tours) await check(`${page}, its tour`, () => checkEmbeddedTour(tour));

  for (const form of findAll('.experiment', document)) checkStoppedExperiment(form);

  expect(!document.querySelector('p#experiment'), 'the experiment is missing');

  await audit(window);
}

/**
 * With reduced motion, the pages stand still, which lets us audit them and use their controls.
 * @param {string[]} pages
 * @param {string} scheme
 */
async function checkWithReducedMotion(pages, scheme) {
  for (const page of pages) await check(page, () => checkPage(page));

  // The search works the same in both schemes.
  if (scheme !== 'light') return;
  await check('search', async () => checkSearch(await openPage(frontPage)));
}

/** @param {string[]} pages */
async function checkWithMotion(pages) {
  for (const page of pages) {
    await check(page, async () => checkRunningExperiment(await openPage(page)));
  }
}

const [scheme, ...pages] = location.hash.slice(1).split(',');
const usesScheme = matchMedia(`(prefers-color-scheme: ${scheme})`).matches;
expect(usesScheme, `it doesn't use the ${scheme} color scheme`);

if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
  await checkWithReducedMotion(pages, scheme);
} else {
  await checkWithMotion(pages);
}
await submitProblems();
