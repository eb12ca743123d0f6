// Compares the model of 8j's experiment with its lesson and with our solution.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { assertNear, seededRandom } from '../../../../viewer/experiment/tests/support.mjs';
import { Server } from '../model.mjs';

const plot = readFileSync(new URL('../goodput.svg', import.meta.url), 'utf8');

/** Where the plot's axes are in its SVG, and the values at which they end. */
const plotArea = { left: 52, width: 392, bottom: 262, height: 180, maxRate: 300, maxGoodput: 120 };

const spikeAndAftermathMs = 10_000;

/** The class of the line in the plot that each policy should follow. */
const linesByPolicy = {
  'bounded at 50': 'l0',
  'LIFO with expiry': 'l0',
  unbounded: 'l1',
  'FIFO with expiry': 'l2',
};

/**
 * Reads the measurements back from a line of the lesson's plot.
 * @param {string} className
 */
function plottedPoints(className) {
  // The legend has a sample of the same class, but only the line itself has "L" segments.
  const path = plot.match(`class='${className}' d='([^']*L[^']*)'`)?.[1];
  assert(path, `the plot has no line ${className}`);

  const { left, width, bottom, height, maxRate, maxGoodput } = plotArea;
  return Array.from(path.matchAll(/(\d+) (\d+)/g), ([, x, y]) => ({
    rate: (maxRate * (Number(x) - left)) / width,
    goodput: (maxGoodput * (bottom - Number(y))) / height,
  }));
}

/**
 * Lets a server settle for a minute, and returns its mean rates during the next.
 * @param {Server} server
 */
function measureSteadyState(server) {
  const seconds = 60;
  server.advance(2 * seconds * 1000);

  const rates = { offered: 0, served: 0 };
  for (const { offered, served } of server.history.slice(-seconds)) {
    rates.offered += offered / seconds;
    rates.served += served / seconds;
  }
  return rates;
}

/** @param {{attempts: number}} options */
function serverAfterSpike({ attempts }) {
  const server = new Server({ policy: 'unbounded', rate: 60, attempts }, seededRandom());
  server.startSpike();
  server.advance(spikeAndAftermathMs);
  return server;
}

for (const [policy, line] of Object.entries(linesByPolicy)) {
  test(`8j: the goodput of "${policy}" follows the plot`, () => {
    for (const { rate, goodput } of plottedPoints(line)) {
      const server = new Server({ policy, rate, attempts: 1 }, seededRandom());
      assertNear(measureSteadyState(server).served, goodput, { margin: 6 });
    }
  });
}

test('8j: without retries, the server recovers from a spike', () => {
  const { served } = measureSteadyState(serverAfterSpike({ attempts: 1 }));
  assertNear(served, 60, { margin: 3 });
});

test('8j: with retries, the overload outlives the spike', () => {
  const { offered, served } = measureSteadyState(serverAfterSpike({ attempts: 3 }));
  assertNear(offered, 180, { margin: 9 });
  assert.equal(served, 0);
});

for (const policy of ['bounded at 50', 'LIFO with expiry']) {
  test(`8j: "${policy}" ends the retry storm by shedding load`, () => {
    const server = serverAfterSpike({ attempts: 3 });
    server.settings.policy = policy;
    assertNear(measureSteadyState(server).offered, 60, { margin: 3 });
  });
}

test('8j: "FIFO with expiry" ends the retry storm at 60 customers per second, but not 90', () => {
  const goodputAt = (/** @type {number} */ rate) => {
    const server = serverAfterSpike({ attempts: 3 });
    Object.assign(server.settings, { policy: 'FIFO with expiry', rate });
    return measureSteadyState(server).served;
  };

  assertNear(goodputAt(60), 60, { margin: 3 });
  assertNear(goodputAt(90), 20, { margin: 6 });
});
