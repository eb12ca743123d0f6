// Checks that a search for a topic or a rule lists the right lesson first.

import { find } from '../../../../../viewer/experiment/dom.js';
import { nextAnimationFrame } from './frame.js';
import { expect } from './problems.js';

const searches = [
  { query: 'raft', lesson: /4[a-d]-/ },
  { query: '4b.3', lesson: /4b-.*lab/ },
  { query: 'split brain', lesson: /4a-|8g-/ },
  { query: 'figure 8', lesson: /4b-/ },
  { query: 'swim', lesson: /5b-/ },
];

/** Several minutes, since the first search has to wait for the index on a busy machine. */
const maxFramesPerSearch = 10_000;

/**
 * Types a query and returns the path of its first result.
 * @param {Window} window
 * @param {string} query
 */
async function searchFor(window, query) {
  const results = find('.md-search-result__list', window.document);
  const previousLink = results.querySelector('a');

  /** @type {HTMLInputElement} */
  const input = find('.md-search__input', window.document);
  input.focus();
  input.value = query;
  input.dispatchEvent(new Event('keyup'));

  for (let frame = 0; frame < maxFramesPerSearch; frame++) {
    await nextAnimationFrame(window);
    const link = results.querySelector('a');
    if (link && link !== previousLink) return link.pathname;
  }
  throw new Error(`a search for "${query}" finds nothing`);
}

/**
 * Runs all searches, one after another.
 * @param {Window} window any page of the book
 */
export async function checkSearch(window) {
  for (const { query, lesson } of searches) {
    const path = await searchFor(window, query);
    expect(lesson.test(path), `a search for "${query}" finds ${path} first`);
  }
}
