// Finds the members of a cluster in the binary entries of a log, for parts whose views lack them.

/** @import {Json} from '../json/parse.js' */
import { childrenOf, stringIn } from '../json/inspect.js';
import { present, range } from '../util/lists.js';

/** runtime/codec/ encodes counts and ids in little-endian order, with this many bytes. */
const bytesPerNumber = 4;

/**
 * Returns the ids in the last entry of the log that appears to contain an encoded set of nodes.
 * This is a heuristic: students choose the format of their entries, so we try every offset of every
 * string. It mistakes any count followed by that many node ids for the members, finds only the
 * first set in a string, and misses a set that is encoded differently or has been compacted.
 * @param {Json | undefined} log
 * @param {number[]} nodes
 */
export function lastEncodedSet(log, nodes) {
  const fields = (log?.items ?? []).flatMap(childrenOf);
  const strings = present(fields.map(([, value]) => stringIn(value)));

  for (const bytes of strings.toReversed()) {
    for (const offset of range(bytes.length)) {
      const ids = decodeSet(bytes, offset, nodes);
      if (ids) return ids;
    }
  }
  return undefined;
}

/**
 * Reads a count followed by that many ids. Returns null unless they are all among `nodes`.
 * @param {string} bytes
 * @param {number} offset
 * @param {number[]} nodes
 */
function decodeSet(bytes, offset, nodes) {
  const count = decodeNumber(bytes, offset);
  const isPlausible = count > 0 && count <= nodes.length;
  if (!isPlausible) return null;

  const start = offset + bytesPerNumber;
  const ids = range(count).map((index) => decodeNumber(bytes, start + index * bytesPerNumber));
  return ids.every((id) => nodes.includes(id)) ? ids : null;
}

/**
 * Returns NaN if the bytes end too early.
 * @param {string} bytes
 * @param {number} offset
 */
function decodeNumber(bytes, offset) {
  let number = 0;
  for (const place of range(bytesPerNumber)) {
    number += bytes.charCodeAt(offset + place) * 256 ** place;
  }
  return number;
}
