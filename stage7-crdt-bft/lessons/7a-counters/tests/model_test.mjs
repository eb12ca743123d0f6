// Compares the model of 7a's experiment with its lesson.

import assert from 'node:assert/strict';
import test from 'node:test';
import { counterValue, growOnlyCounter, replay, rules } from '../model.mjs';

/** @import {Step} from '../model.mjs' */

/** @type {Step[]} */
const firstMerge = [
  { kind: 'count', phone: 'Ann', visitors: 5 },
  { kind: 'count', phone: 'Bob', visitors: 3 },
  { kind: 'send', from: 'Ann', to: 'Bob' },
];

/** @type {Step[]} */
const duplicatedMerge = [...firstMerge, { kind: 'duplicate', messageIndex: 0 }];

/** @type {Step[]} */
const lessonHistory = [
  ...firstMerge,
  { kind: 'count', phone: 'Ann', visitors: 2 },
  { kind: 'send', from: 'Bob', to: 'Cem' },
  { kind: 'send', from: 'Ann', to: 'Cem' },
];
const lessonStates = { Ann: [7, 0, 0], Bob: [5, 3, 0], Cem: [7, 3, 0] };

/**
 * @param {Step[]} history
 * @param {string} rule
 */
function bobsValue(history, rule) {
  const { states } = replay(history, rules[rule]);
  return counterValue(states.Bob);
}

test('7a: taking the larger number loses visitors, as in the table', () => {
  assert.equal(bobsValue(firstMerge, 'take the larger number'), 5);
  assert.equal(bobsValue(duplicatedMerge, 'take the larger number'), 5);
});

test('7a: adding the numbers counts a duplicate twice, as in the table', () => {
  assert.equal(bobsValue(firstMerge, 'add the numbers'), 8);
  assert.equal(bobsValue(duplicatedMerge, 'add the numbers'), 13);
});

test('7a: the counts are those of the table', () => {
  assert.deepEqual(replay(lessonHistory, growOnlyCounter).states, lessonStates);
});

test('7a: an old state changes no count', () => {
  /** @type {Step[]} */
  const history = [
    ...lessonHistory,
    { kind: 'duplicate', messageIndex: 0 },
    { kind: 'duplicate', messageIndex: 1 },
  ];
  assert.deepEqual(replay(history, growOnlyCounter).states, lessonStates);
});
