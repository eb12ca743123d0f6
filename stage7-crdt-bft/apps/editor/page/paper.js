// The layer behind the text area, which shows who wrote what, and the other users' cursors.

import { element, find } from '../../../../viewer/experiment/dom.js';
import { textOf } from './text.js';

/** @import {Draft} from './draft.js' */
/** @import {Character} from './text.js' */

/** Without a character, an empty last line would have no height. */
const zeroWidthSpace = '\u200b';

/** @param {Character} character */
function styleOf({ author, isUnsent }) {
  return `characters by-${author}${isUnsent ? ' unsent' : ''}`;
}

/**
 * Returns one span for each run of characters that have the same style.
 * @param {Character[]} characters
 */
export function renderCharacters(characters) {
  const spans = [];
  let start = 0;

  while (start < characters.length) {
    const className = styleOf(characters[start]);
    let end = start + 1;
    while (end < characters.length && styleOf(characters[end]) === className) end++;

    spans.push(element('span', { className }, textOf(characters.slice(start, end))));
    start = end;
  }
  return spans;
}

/**
 * @param {number} author
 * @param {string} name
 */
function renderCursor(author, name) {
  const cursor = element('i', { className: `cursor by-${author}` });
  cursor.dataset.name = name;
  return cursor;
}

/**
 * Replaces the layer's content with a version of the text.
 * @param {Pick<Draft, 'characters' | 'cursors' | 'people'>} content
 */
export function drawPaper({ characters, cursors, people }) {
  const leftToRight = [...cursors].sort(([, a], [, b]) => a - b);

  const pieces = [];
  let start = 0;
  for (const [author, position] of leftToRight) {
    pieces.push(...renderCharacters(characters.slice(start, position)));
    pieces.push(renderCursor(author, people[author]));
    start = position;
  }
  pieces.push(...renderCharacters(characters.slice(start)));

  find('#marks').replaceChildren(...pieces, zeroWidthSpace);
}
