// Compares the model of 1a's experiment with its lesson.

import assert from 'node:assert/strict';
import test from 'node:test';
import { frameOf, readsOf, serve } from '../model.mjs';

const sales = ['12', '', '5'];
const stream = sales.flatMap(frameOf);

/** A cut is a position in the stream at which one read ends and the next one begins. */
const cutsBetweenFrames = [6, 10];

/**
 * @param {string} server
 * @param {number[]} cuts
 */
function finalState(server, cuts) {
  const states = serve(server, readsOf(stream, cuts));
  return states[states.length - 1];
}

/** Returns every way to split the stream into reads. */
function allSetsOfCuts() {
  /** @type {number[][]} */
  let sets = [[]];
  for (let cut = 1; cut < stream.length; cut++) {
    sets = sets.flatMap((cuts) => [cuts, [...cuts, cut]]);
  }
  return sets;
}

test('1a: a length is big-endian', () => {
  const frame = frameOf('x'.repeat(300));
  assert.deepEqual(frame.slice(0, 4), [0, 0, 1, 44]);
});

test('1a: messages and buffers are those of the table', () => {
  const states = serve('follows the lesson', readsOf(stream, [3, 5, 12]));

  const messages = states.map((state) => state.messages);
  assert.deepEqual(messages, [[], [], ['12', ''], sales]);

  const buffers = states.map((state) => state.buffer);
  assert.deepEqual(buffers, [[0, 0, 0], [0, 0, 0, 2, '1'.charCodeAt(0)], [0, 0], []]);
});

test("1a: no set of cuts breaks the lesson's server", () => {
  const sets = allSetsOfCuts();
  assert.equal(sets.length, 2 ** (stream.length - 1));

  for (const cuts of sets) assert.deepEqual(finalState('follows the lesson', cuts).messages, sales);
});

test('1a: a server that keeps no bytes fails once a frame is split', () => {
  const server = 'keeps no bytes between reads';
  assert.deepEqual(finalState(server, cutsBetweenFrames).messages, sales);

  // The second read starts with the last byte of "12", which the server takes for part of a length.
  assert.equal(finalState(server, [5, 10]).rejectedLength, '2'.charCodeAt(0) << 24);
});

test('1a: a server that calls next() once fails when two frames share a read', () => {
  const server = 'calls next() once per read';
  assert.deepEqual(finalState(server, cutsBetweenFrames).messages, sales);
  assert.deepEqual(finalState(server, [6]).messages, ['12', '']);
});
