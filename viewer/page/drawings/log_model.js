// Reads a replicated log from a view, and chooses which of its indexes are worth drawing.

/** @import {Json} from '../json/parse.js' */
/** @import {Setting} from './fields.js' */
import { unquoted } from '../json/format.js';
import { findField, stringIn } from '../json/inspect.js';
import { parseJson } from '../json/parse.js';
import { readable } from '../text/format.js';
import { ascending, present, range, unique } from '../util/lists.js';

/** @typedef {{term: string, text: string}} LogEntry either string may be empty */

/**
 * Indexes start at 1 here, whatever the protocol's base is.
 * @typedef {object} Log
 * @property {number} first
 * @property {number} last
 * @property {number} committed
 * @property {Map<number, LogEntry> | null} entries null if we know only the last index
 * @property {boolean} isSparse whether each entry carries its own index, so that any may be missing
 */

const maxColumns = 8;

/** A log that must be shortened needs some of its width for the gaps. */
const maxColumnsWithGaps = 6;

/**
 * Returns the log in a field, or null if the field holds something else.
 * @param {Json | undefined} field either the entries or the last index
 * @param {Json} view
 * @param {Setting} setting
 * @param {string} members the node's variables as JSON, or ''
 * @returns {Log | null}
 */
export function readLog(field, view, { options }, members = '') {
  const first = indexIn(view, options.first, options.base) ?? 1;
  const isSparse = options.index !== undefined;

  // Ends need no conversion, because a protocol that counts from 0 has exclusive ones.
  const committed = numberIn(view, options.committed) ?? 0;
  const lastIndex = Number(field?.text);
  if (Number.isSafeInteger(lastIndex)) {
    const entries = options.term ? entriesAmong(members, options.term, lastIndex) : null;
    return { first, last: lastIndex, committed, entries, isSparse: false };
  }
  if (!field?.items) return null;

  const entries = new Map();
  let last = first - 1;
  for (const [position, item] of field.items.entries()) {
    const index = indexIn(item, options.index, options.base) ?? first + position;
    const label = item.fields ? findField(item, options.text) : item;
    const text = readable(stringIn(label) ?? unquoted(label));
    entries.set(index, { term: findField(item, options.term)?.text ?? '', text });
    last = Math.max(last, index);
  }
  return { first, last, committed, entries, isSparse };
}

/**
 * Finds the terms of a log in a node's variables, which each solution names differently. Returns
 * null unless exactly one list looks like a log of this length.
 * @param {string} members as JSON, or ''
 * @param {string} termField
 * @param {number} length
 * @returns {Map<number, LogEntry> | null}
 */
function entriesAmong(members, termField, length) {
  const candidates = listsIn(members ? parseJson(members) : undefined)
    .filter(({ name }) => /log|entries/i.test(name))
    .map(({ items }) => items.map((item) => findField(item, termField)?.text ?? ''))
    .map((terms) => (terms[0] === '0' ? terms.slice(1) : terms)) // a placeholder for index 0
    .filter((terms) => terms.length === length && !terms.includes(''));
  if (candidates.length !== 1) return null;

  return new Map(candidates[0].map((term, position) => [position + 1, { term, text: '' }]));
}

/**
 * Returns the fields that hold a list, at any depth of nested objects.
 * @param {Json | undefined} value
 * @returns {{name: string, items: Json[]}[]}
 */
function listsIn(value) {
  const fields = value?.fields ?? [];
  return fields.flatMap(([name, inner]) =>
    inner.items ? [{ name, items: inner.items }] : listsIn(inner),
  );
}

/**
 * Returns what to draw at an index, or null if the log has nothing there.
 * @param {Log} log
 * @param {number} index
 */
export function slotAt({ first, last, committed, entries, isSparse }, index) {
  const isCommitted = index <= committed;
  const isStored = entries ? entries.has(index) : first <= index && index <= last;
  const { term = '', text = '' } = entries?.get(index) ?? {};
  if (isStored) return { term, text, isCommitted, isCompacted: false };

  // A sparse log is compacted by dropping committed entries, and any other by advancing `first`.
  // If the latter lacks a committed entry beyond that, a bug has truncated it.
  const isCompacted = index < first || (isSparse && isCommitted);
  return isCompacted ? { term, text, isCommitted: true, isCompacted } : null;
}

/**
 * Returns the indexes to draw, with null wherever some are left out.
 * @param {Log[]} logs
 * @param {Setting} setting
 */
export function chooseColumns(logs, setting) {
  const last = Math.max(0, ...logs.map((log) => log.last));
  const cited = citedIndexes(logs, setting);
  const byImportance = [
    ...cited,
    last,
    ...present(logs.map((log) => firstConflict(log, logs))),
    ...logs.flatMap((log) => [log.last, log.committed]),
    ...cited.flatMap((index) => [index - 1, index + 1]),
    ...range(maxColumns).map((back) => last - back),
  ];

  const existing = unique(byImportance).filter((index) => index > 0 && index <= last);
  const columnCount = last > maxColumns ? maxColumnsWithGaps : maxColumns;
  const chosen = ascending(existing.slice(0, columnCount));

  return chosen.flatMap((index, position) => {
    const previous = chosen[position - 1] ?? 0;
    return index > previous + 1 ? [null, index] : [index];
  });
}

/**
 * Returns the indexes that the verdict names, and those of the commands that it quotes.
 * @param {Log[]} logs
 * @param {Setting} setting
 */
function citedIndexes(logs, { options, display: { cited } }) {
  const named = cited.indexes.map((index) => countedFromOne(index, options.base));
  const entries = logs.flatMap((log) => [...(log.entries ?? [])]);
  const quoted = entries.filter(([, { text }]) => cited.quotes(text));
  return [...named, ...quoted.map(([index]) => index)];
}

/**
 * Returns the first index at which another log has a different entry, if there is one.
 * @param {Log} log
 * @param {Log[]} logs
 */
function firstConflict(log, logs) {
  for (const [index, entry] of log.entries ?? []) {
    const others = present(logs.map((other) => other.entries?.get(index)));
    if (others.some(({ term, text }) => term !== entry.term || text !== entry.text)) return index;
  }
  return undefined;
}

/**
 * Returns the index in a field, counted from 1, or undefined if there is no such field.
 * @param {Json} value
 * @param {string | undefined} name
 * @param {number | undefined} base
 */
function indexIn(value, name, base) {
  const index = numberIn(value, name);
  return index === undefined ? undefined : countedFromOne(index, base);
}

/**
 * @param {Json} value
 * @param {string | undefined} name
 */
function numberIn(value, name) {
  const text = findField(value, name)?.text;
  return text === undefined ? undefined : Number(text);
}

/**
 * @param {number} index in the protocol's own numbering
 * @param {number} base
 */
function countedFromOne(index, base = 1) {
  return index + 1 - base;
}
