// Compares the model of 2a's experiment with its lesson.

import assert from 'node:assert/strict';
import test from 'node:test';
import {
  happenedBefore,
  keepCausal,
  lamportClock,
  lessonSlots,
  timestampsOf,
  vectorClock,
} from '../model.mjs';

/**
 * Slots say when each of the lesson's events a to f happens. In this arrangement, Ann receives
 * Cem's greeting (f) before she sends her question (a), which links c to d.
 */
const chainedSlots = { c: 1, f: 2, a: 3, b: 4, d: 4, e: 5 };

test('2a: Lamport timestamps are those of the table', () => {
  const { a, b, c, d, e } = timestampsOf(lessonSlots, lamportClock);
  assert.deepEqual({ a, b, c, d, e }, { a: 1, b: 2, c: 1, d: 3, e: 4 });
});

test('2a: vector timestamps are those of the table', () => {
  const { a, b, c, d, e } = timestampsOf(lessonSlots, vectorClock);
  const expected = { a: [1, 0, 0], b: [1, 1, 0], c: [0, 0, 1], d: [1, 2, 0], e: [1, 2, 2] };
  assert.deepEqual({ a, b, c, d, e }, expected);
});

test('2a: the Lamport clock puts c before d whether or not it happened before d', () => {
  assert(!happenedBefore(lessonSlots, 'c', 'd'));
  assert(happenedBefore(chainedSlots, 'c', 'd'));

  for (const slots of [lessonSlots, chainedSlots]) {
    const { c, d } = timestampsOf(slots, lamportClock);
    assert(c < d);
  }
});

test('2a: the vector clock notices when c happens before d', () => {
  const entryOfCem = 2;
  assert.equal(timestampsOf(lessonSlots, vectorClock).d[entryOfCem], 0);
  assert.equal(timestampsOf(chainedSlots, vectorClock).d[entryOfCem], 1);
});

test('2a: a send that moves later pushes its receive ahead of it', () => {
  const slots = { ...lessonSlots, a: 4 };
  keepCausal(slots, 'a');
  assert.deepEqual(slots, { ...lessonSlots, a: 4, b: 5 });
});

test('2a: a receive that moves earlier pushes its send back', () => {
  const slots = { ...lessonSlots, e: 2 };
  keepCausal(slots, 'e');
  assert.deepEqual(slots, { ...lessonSlots, d: 1, e: 2 });
});
