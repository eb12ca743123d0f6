// Lists the merges of concurrent changes. A click on one compares the text before it, the two
// sides, and the result.

import { element, find } from '../../../../viewer/experiment/dom.js';
import { renderCharacters } from './paper.js';
import { fetchMerge } from './server.js';
import { charactersOf } from './text.js';

/** @import {Merge, Reply} from './server.js' */
/** @import {Character} from './text.js' */

/** How many unchanged characters we show on either side of the edits. */
const contextLength = 12;

/**
 * Returns how many characters we can omit from the start of every version.
 * @param {Character[][]} versions
 */
function omittablePrefixLength(versions) {
  const [first] = versions;
  const firstDifference = first.findIndex(({ value }, index) =>
    versions.some((version) => version.at(index)?.value !== value),
  );

  const sharedLength = firstDifference === -1 ? first.length : firstDifference;
  return Math.max(0, sharedLength - contextLength);
}

/**
 * Renders each version, with an ellipsis in place of the beginning and end that they all share.
 * @param {Character[][]} versions
 */
function renderExcerpts(versions) {
  const prefixLength = omittablePrefixLength(versions);
  const reversedRests = versions.map((version) => version.slice(prefixLength).reverse());
  const suffixLength = omittablePrefixLength(reversedRests);

  const before = prefixLength > 0 ? '…' : '';
  const after = suffixLength > 0 ? '…' : '';
  return versions.map((version) => {
    const excerpt = version.slice(prefixLength, version.length - suffixLength);
    return element('dd', {}, before, ...renderCharacters(excerpt), after);
  });
}

/** @param {Merge} merge */
function showComparison({ texts, order }) {
  const excerpts = renderExcerpts(texts.map(([, runs]) => charactersOf(runs)));
  const rows = texts.flatMap(([title], index) => [element('dt', {}, title), excerpts[index]]);

  find('#merge p').textContent = order;
  find('#merge dl').replaceChildren(...rows);
}

/**
 * Opens the comparison of a merge, or closes it if it is already open.
 * @param {number} number
 * @param {HTMLElement} button
 */
async function toggleComparison(number, button) {
  const wasOpen = button.classList.contains('on');
  for (const other of find('#merges').children) other.classList.remove('on');

  find('#merge').hidden = wasOpen;
  if (wasOpen) return;

  button.classList.add('on');
  showComparison(await fetchMerge(number));
}

/**
 * Adds a button for each new merge, with the latest first.
 * @param {Reply} reply
 */
export function showMerges({ merges, people }) {
  const list = find('#merges');

  for (let number = list.childElementCount; number < merges.length; number++) {
    const button = element('button', {}, `merged with ${people[merges[number]]}`);
    button.addEventListener('click', () => toggleComparison(number, button));
    list.prepend(button);
  }
}
