// How to read and describe the nodes of our leaderless store, which 3e and 3f have in common.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
import { clipped, listOf, quoted, readable } from '../../../../viewer/page/text/format.js';
import { requestsAt } from '../../../../viewer/page/topics/requests.js';
import { chip, listRow, row } from '../../../../viewer/page/topics/rows.js';

const maxValueLength = 16;

/**
 * Returns the reads and writes that the node has coordinated.
 * @param {Moment} at
 */
export function requestsOf(at) {
  return requestsAt(at, {
    inputs: ['input Get', 'input Put', 'input Delete'],
    responses: ['emit GetResult', 'emit Stored', 'emit Failed', 'emit Unknown'],
    // A puzzle that has one request at a time hides its number.
    idOf: (content) => ('number' in content ? content.number : null),
  });
}

/**
 * Returns the node's values of each key, whichever slot has them.
 * @param {Record<string, Record<string, string[]>>} slots
 */
export function copiesIn(slots) {
  return new Map(Object.values(slots).flatMap((keys) => Object.entries(keys)));
}

/**
 * Returns a text such as '"a" and "b"', or "nothing".
 * @param {string[]} values
 */
export function valueWords(values) {
  return listOf(values.map(quoted)) || 'nothing';
}

/**
 * Describes the versions in one of our solution's copies.
 * @param {[unknown, {value: string}[]]} copy
 */
export function siblingWords([, versions]) {
  return valueWords(versions.map(({ value }) => value));
}

/**
 * Shows the values of one key, and points out if they are siblings.
 * @param {string} title
 * @param {string[]} values
 */
export function valueRows(title, values) {
  const chips = values.map((value) => chip(clipped(readable(value), maxValueLength), 'large'));
  return [listRow(title, chips, 'no copy'), values.length > 1 && row('siblings')];
}
