// Abbreviates commands so that they fit into the boxes of a log.

import { clipped } from '../text/format.js';

const maxLabelLength = 5;

/** A label that is taken becomes this many characters of its text, an ellipsis and a number. */
const numberedPrefixLength = 2;

/**
 * Turns "command 12" into "c12", with or without padding, and "xxxxx12" into "x12".
 * @param {string} text
 */
export function abbreviated(text) {
  const wordAndNumber = text.match(/^(\w)\w+ (\d+)(?: x+)?$/);
  const paddedNumber = text.match(/^(\D)\1+(\d+)$/);
  const match = wordAndNumber ?? paddedNumber;
  if (!match) return clipped(text, maxLabelLength);

  const [, initial, number] = match;
  return clipped(initial + number, maxLabelLength);
}

/** Hands out abbreviations such that different texts never get the same one. */
export class BoxLabels {
  /** @type {Map<string, string>} */
  #byText = new Map();
  /** @type {Set<string>} */
  #taken = new Set();

  /**
   * Returns the text's label, which is the same on every call.
   * @param {string} text
   */
  of(text) {
    const known = this.#byText.get(text);
    if (known !== undefined) return known;

    let label = abbreviated(text);
    for (let number = 2; this.#taken.has(label); number += 1) {
      label = `${text.slice(0, numberedPrefixLength)}…${number}`;
    }

    this.#byText.set(text, label);
    this.#taken.add(label);
    return label;
  }
}
