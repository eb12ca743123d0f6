// Compares the model of 3a's experiment with its lesson and with our solution.

import assert from 'node:assert/strict';
import test from 'node:test';
import { assertNear } from '../../../../viewer/experiment/tests/support.mjs';
import { hash, ownerByRemainder, ownerOnRing, preferenceList, tokensOf } from '../model.mjs';

test('3a: remainders are those of the table', () => {
  const nodes = ['0', '1', '2', '3'];
  const owners = [12n, 37n, 58n, 71n, 94n].map((key) => ownerByRemainder(nodes, key));
  assert.deepEqual(owners, ['0', '1', '2', '3', '2']);
});

test('3a: owners and replicas are those of the figure', () => {
  const tokens = [
    { position: 20n, node: '5' },
    { position: 30n, node: '2' },
    { position: 45n, node: '9' },
    { position: 55n, node: '9' },
    { position: 75n, node: '5' },
    { position: 85n, node: '2' },
  ];

  const owners = [12n, 37n, 58n, 94n].map((key) => ownerOnRing(tokens, key));
  assert.deepEqual(owners, ['5', '9', '5', '5']);
  assert.deepEqual(preferenceList(tokens, 37n), ['9', '5', '2']);
});

test('3a: with one token each, ten nodes get the shares that our solution measured', () => {
  // The lesson reports these numbers of keys for the least and the most loaded node.
  const measured = { min: 2072, max: 28_804 };
  const keyCount = 100_000;
  const tokens = tokensOf([...'0123456789'], 1);

  const shares = tokens.map((token, index) => {
    const next = tokens[(index + 1) % tokens.length];
    const arcLength = BigInt.asUintN(64, next.position - token.position);
    return (keyCount * Number(arcLength)) / 2 ** 64;
  });

  assertNear(Math.min(...shares), measured.min, { margin: 100 });
  assertNear(Math.max(...shares), measured.max, { margin: 100 });
});

test('3a: a fourth node takes about a quarter of the keys, and no others move', () => {
  const keys = Array.from({ length: 1000 }, (_, index) => hash(`photo${index}`));
  const before = tokensOf(['A', 'B', 'C'], 100);
  const after = tokensOf(['A', 'B', 'C', 'D'], 100);

  const moved = keys.filter((key) => ownerOnRing(before, key) !== ownerOnRing(after, key));
  assertNear(moved.length, keys.length / 4, { margin: 50 });
  assert(moved.every((key) => ownerOnRing(after, key) === 'D'));
});
