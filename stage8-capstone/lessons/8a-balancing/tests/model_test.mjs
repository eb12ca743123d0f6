// Compares the model of 8a's experiment with its lesson and with our solution.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { assertNear, seededRandom } from '../../../../viewer/experiment/tests/support.mjs';
import { algorithms, Host, Shop, smoothWeightedRoundRobin, twoChoices } from '../model.mjs';

/** @import {Settings} from '../model.mjs' */

/** A, B and C are the milliseconds that each host needs for a request. */
const lessonSettings = { algorithm: 'round robin', rate: 100, A: 20, B: 20, C: 60 };

/**
 * @param {number} seconds
 * @param {Partial<Settings>} changes to the lesson's settings
 */
function shopAfter(seconds, changes) {
  const shop = new Shop({ ...lessonSettings, ...changes }, seededRandom());
  shop.advance(1000 * seconds);
  return shop;
}

/** @param {Shop} shop */
function currentLatency({ worstLatencies }) {
  return worstLatencies[worstLatencies.length - 1];
}

/**
 * Returns the algorithms whose latency is still below half a second after a minute.
 * @param {Partial<Settings>} speeds
 */
function algorithmsThatCope(speeds) {
  return Object.keys(algorithms).filter((algorithm) => {
    const shop = shopAfter(60, { algorithm, ...speeds });
    return currentLatency(shop) < 500;
  });
}

test('8a: round robin queues 1,000 requests at C in a minute', () => {
  const [, , hostC] = shopAfter(60, { algorithm: 'round robin' }).hosts;
  assertNear(hostC.load, 1000, { margin: 1 });
});

test('8a: least connections behaves like our solution', () => {
  // The hosts get the minute's 6,000 requests in proportion to their speeds, 3 : 3 : 1.
  const requestsAtSlowHost = Math.round(6000 / 7);

  // The plot's data ends with the worst latency that our solution measured.
  const measurements = readFileSync(new URL('../slow-host.dat', import.meta.url), 'utf8');
  const measuredLatency = Number(measurements.trim().split(' ').at(-1));

  const shop = shopAfter(60, { algorithm: 'least connections' });
  const [, , hostC] = shop.hosts;
  assert.equal(hostC.receivedCount, requestsAtSlowHost);
  assert.equal(Math.max(...shop.worstLatencies), measuredLatency);
});

test('8a: weighted turns are those of the table', () => {
  const hosts = [new Host('A', 3), new Host('B', 2), new Host('C', 1)];
  const balancer = { hosts, lastChosen: null, random: seededRandom() };

  const turns = Array.from({ length: 6 }, () => smoothWeightedRoundRobin(balancer).name);
  assert.equal(turns.join(''), 'ABACBA');
});

test('8a: two choices sends 2 / n of the load to the idlest host, and none to the busiest', () => {
  const hosts = [0, 1, 2, 3, 4].map((load) => Object.assign(new Host('A', 1), { load }));
  const balancer = { hosts, lastChosen: null, random: seededRandom() };

  const requestCount = 10_000;
  for (let request = 0; request < requestCount; request++) twoChoices(balancer).receivedCount += 1;

  assertNear(hosts[0].receivedCount, (2 / hosts.length) * requestCount, { margin: 150 });
  assert.equal(hosts[4].receivedCount, 0);
});

test('8a: only the algorithms that watch the load cope when A and C trade speeds', () => {
  const watchers = ['least connections', 'two choices'];
  assert.deepEqual(algorithmsThatCope({ A: 20, C: 60 }), ['weighted 3:3:1', ...watchers]);
  assert.deepEqual(algorithmsThatCope({ A: 60, C: 20 }), watchers);
});

for (const algorithm of ['least connections', 'two choices']) {
  test(`8a: switching to ${algorithm} helps new requests at once`, () => {
    const shop = shopAfter(3, { algorithm: 'round robin' });
    const before = currentLatency(shop);

    shop.settings.algorithm = algorithm;
    shop.advance(100);

    const after = currentLatency(shop);
    assert(after < before / 10, `the latency went from ${before} ms to ${after} ms`);
  });
}
