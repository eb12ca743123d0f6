// What topics make their cards of: rows, each with a title and some colored chips.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
import { valueOnCard } from '../display.js';
import { classNames, element, span } from '../util/dom.js';
import { present, range } from '../util/lists.js';

/**
 * A look is a tone, a size, or one of each, as in "large good". styles/cards.css defines them.
 * @typedef {'good' | 'busy' | 'bad' | 'vacant'} Tone
 * @typedef {'large' | 'tile' | 'cell'} Size
 * @typedef {'' | Tone | Size | `${Size} ${Tone}`} Look
 *
 * @typedef {object} Chip
 * @property {string} text
 * @property {Look} look
 * @property {string} [entry] see aboutEntry()
 * @property {number} [eventIndex] see aboutEvent()
 *
 * @typedef {{title: string, chips: Chip[], field?: string}} Row
 */

/**
 * Null, undefined and false are skipped, which lets a topic write `hasVoted && row(...)`.
 * @template T
 * @typedef {T | null | undefined | false} Optional
 */

/** @typedef {Optional<Row>[]} Rows */

/**
 * Creates a colored label.
 * @param {string | number} text
 * @param {Look} look
 * @returns {Chip}
 */
export function chip(text, look = '') {
  return { text: String(text), look };
}

/**
 * Creates a line of a card, skipping the chips that are absent.
 * @param {string} title may be empty
 * @param {...Optional<Chip>} chips
 * @returns {Row}
 */
export function row(title, ...chips) {
  return { title, chips: present(chips) };
}

/**
 * Declares that a row shows a field of the view, so that a click leads to the step that set it.
 * @param {string} field
 * @param {Row} shown
 * @returns {Row}
 */
export function aboutField(field, shown) {
  return { ...shown, field };
}

/**
 * Declares that a chip shows only one entry of its row's field, so that a click follows that entry.
 * @param {string | number} entry a key, or a path such as "0.serves"
 * @param {Chip} shown
 * @returns {Chip}
 */
export function aboutEntry(entry, shown) {
  return { ...shown, entry: String(entry) };
}

/**
 * Declares that a chip shows the result of an event rather than a field, so that a click leads there.
 * @param {RunEvent | undefined} event
 * @param {Chip} shown
 * @returns {Chip}
 */
export function aboutEvent(event, shown) {
  return { ...shown, eventIndex: event?.index };
}

/**
 * Like row(), but a vacant chip with the placeholder stands in for an empty list.
 * @param {string} title
 * @param {Chip[]} chips
 * @param {string} placeholder
 */
export function listRow(title, chips, placeholder) {
  return row(title, ...(chips.length > 0 ? chips : [chip(placeholder, 'vacant')]));
}

/**
 * Says how many items a row leaves out, or returns null if it shows all of them.
 * @param {number} omittedCount
 * @param {Look} look
 */
export function moreChip(omittedCount, look = 'vacant') {
  return omittedCount > 0 ? chip(`${omittedCount} more`, look) : null;
}

/**
 * Returns `size` chips, of which the first have the tags. They are green if they are a majority.
 * @param {string[]} tags
 * @param {number} size
 */
export function tally(tags, size) {
  const tone = tags.length > size / 2 ? 'good' : 'busy';
  return range(size).map((index) =>
    index < tags.length ? chip(tags[index], tone) : chip('', 'vacant'),
  );
}

/**
 * Keeps the last `count` items, but gives priority to those that are wanted.
 * @template T
 * @param {T[]} items
 * @param {number} count
 * @param {(item: T) => boolean} isWanted
 */
export function latest(items, count, isWanted) {
  const byPriority = [...items.filter((item) => !isWanted(item)), ...items.filter(isWanted)];
  const kept = byPriority.slice(-count);
  return items.filter((item) => kept.includes(item));
}

/**
 * Draws rows as list items, outlining the chips that `oldRows` didn't have.
 * @param {Rows} rows
 * @param {Rows} oldRows
 * @param {Display} [display]
 */
export function drawRows(rows, oldRows, display) {
  return present(rows).map(({ title, chips, field }) => {
    const sameRows = present(oldRows).filter((old) => old.title === title);
    const oldChips = sameRows.flatMap((old) => old.chips);

    const shapes = chips.map(({ text, look, entry, eventIndex }) => {
      const isNew = !oldChips.some((old) => old.text === text && old.look === look);
      const className = classNames('chip', look, isNew && 'fresh');
      return valueOnCard(display, { field: text && field, entry, eventIndex, className }, text);
    });
    return element('li', { class: 'chips' }, title && span('quiet', title), ...shapes);
  });
}
