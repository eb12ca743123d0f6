// Helpers for the lessons' tests, which check that the models behind the experiments
// reproduce the lessons' examples and what our C++ solutions measure.

import assert from 'node:assert/strict';

/** Returns a repeatable substitute for Math.random, with the constants of std::minstd_rand. */
export function seededRandom() {
  const multiplier = 48271;
  const modulus = 2 ** 31 - 1;

  let state = 12345;
  return () => {
    state = (state * multiplier) % modulus;
    return state / modulus;
  };
}

/**
 * Asserts that a measurement deviates from its expected value by at most the margin.
 * @param {number} actual
 * @param {number} expected
 * @param {{margin: number}} tolerance
 */
export function assertNear(actual, expected, { margin }) {
  assert(Math.abs(actual - expected) <= margin, `expected about ${expected}, got ${actual}`);
}
