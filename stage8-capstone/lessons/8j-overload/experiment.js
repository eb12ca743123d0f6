// A server that the reader can overload, and then rescue with a better queue.

import { chart, visibleValueCount } from '../../../viewer/experiment/chart.js';
import { Clock } from '../../../viewer/experiment/clock.js';
import { radioButtons, slider } from '../../../viewer/experiment/controls.js';
import { Panel } from '../../../viewer/experiment/panel.js';
import { box, circle, line, text } from '../../../viewer/experiment/shapes.js';
import { policies, Server } from './model.mjs';

/** @import {Point} from '../../../viewer/experiment/shapes.js' */
/** @import {Attempt} from './model.mjs' */

const headingY = 10;
const queueBox = { x: 2, y: 22, width: 284, height: 74 };
const workerBox = { x: 300, y: 22, width: 56, height: 74 };

// The queue is a grid of dots, which fills column by column from the right.
const dots = { firstX: 276, firstY: 31, spacing: 11, radius: 4, perColumn: 6, maxCount: 150 };

const queueLegend = { y: 110, waitingX: 8, expiredX: 168, textOffset: 10 };
const rateChart = { titleX: 198, titleY: 144, top: 164, axisStep: 200 };
const chartLegend = { y: 262, offeredX: 44, goodputX: 230, lineLength: 22, textOffset: 28 };

const warmUpMs = 5000;
const spikePreviewMs = 1000;

const styles = {
  waiting: 'blue',
  expired: 'hollow red',
  offered: 'orange dashed',
  goodput: 'green',
};

const settings = { policy: 'unbounded', rate: 60, attempts: 1 };
let server = startServer();

/** Returns a server that has run long enough for the chart to show its normal state. */
function startServer() {
  const started = new Server(settings, Math.random);
  started.advance(warmUpMs);
  return started;
}

/** @param {Attempt} request */
function styleOf(request) {
  return server.isExpired(request) ? styles.expired : styles.waiting;
}

/**
 * @param {Attempt} request
 * @param {number} place 0 for the oldest
 */
function drawDot(request, place) {
  const x = dots.firstX - dots.spacing * Math.floor(place / dots.perColumn);
  const y = dots.firstY + dots.spacing * (place % dots.perColumn);
  return circle([x, y], dots.radius, styleOf(request));
}

function drawQueue() {
  const { queue } = server;
  const requestsPerDot = Math.max(1, Math.ceil(queue.length / dots.maxCount));
  const sample = queue.filter((_, index) => index % requestsPerDot === 0);
  const scale = requestsPerDot > 1 ? ` (${requestsPerDot} per dot)` : '';

  return [
    text([queueBox.x, headingY], `queue: ${queue.length}${scale}`, 'start'),
    text([queueBox.x + queueBox.width, headingY], 'oldest', 'end'),
    box(queueBox, 'hollow grid'),
    ...sample.map(drawDot),
  ];
}

function drawQueueLegend() {
  const { y, waitingX, expiredX, textOffset } = queueLegend;
  return [
    circle([waitingX, y], dots.radius, styles.waiting),
    text([waitingX + textOffset, y], 'customer is waiting', 'start'),
    circle([expiredX, y], dots.radius, styles.expired),
    text([expiredX + textOffset, y], 'has timed out', 'start'),
  ];
}

function drawWorker() {
  const x = workerBox.x + workerBox.width / 2;

  /** @type {Point} */
  const center = [x, workerBox.y + workerBox.height / 2];
  const { running } = server;

  return [
    text([x, headingY], 'worker'),
    box(workerBox, 'hollow'),
    running ? circle(center, 2 * dots.radius, styleOf(running)) : text(center, 'idle'),
  ];
}

function drawChart() {
  const { titleX, titleY, top, axisStep } = rateChart;
  const series = [
    { style: styles.offered, values: server.history.map((counts) => counts.offered) },
    { style: styles.goodput, values: server.history.map((counts) => counts.served) },
  ];

  return [
    text([titleX, titleY], `requests per second, over the last ${visibleValueCount} s`),
    ...chart({ top, axisStep, series }),
  ];
}

function drawChartLegend() {
  const { y, offeredX, goodputX, lineLength, textOffset } = chartLegend;
  return [
    line([offeredX, y], [offeredX + lineLength, y], styles.offered),
    text([offeredX + textOffset, y], 'offered, with retries', 'start'),
    line([goodputX, y], [goodputX + lineLength, y], styles.goodput),
    text([goodputX + textOffset, y], 'goodput', 'start'),
  ];
}

function summarize() {
  const second = server.history.length;
  const { offered, served, late, rejected } = server.history[second - 1];

  const sentences = [
    `In second ${second}, ${offered} requests arrived.`,
    `The server finished ${served} in time and ${late} too late, and rejected ${rejected}.`,
  ];
  if (server.isInSpike) sentences.push('A spike is under way.');
  return sentences.join(' ');
}

function draw() {
  const shapes = [
    ...drawQueue(),
    ...drawQueueLegend(),
    ...drawWorker(),
    ...drawChart(),
    ...drawChartLegend(),
  ];
  return { shapes, summary: summarize() };
}

const panel = new Panel({
  title: 'The queue and goodput of a server',
  height: 274,
  settings,
  controls: [
    radioButtons({ name: 'policy', title: 'Queue', values: Object.keys(policies) }),
    slider({ name: 'rate', title: 'Customers per second', min: 20, max: 300, step: 10 }),
    slider({ name: 'attempts', title: 'Attempts per customer', min: 1, max: 3 }),
  ],
  draw,
});

const clock = new Clock(panel, {
  advance: (ms) => server.advance(ms),
  speed: 1,
  skip: { label: 'Skip 5 s', ms: 5000 },
});
clock.start();

panel.addButton('Spike', () => {
  server.startSpike();

  // The button must have a visible effect even while the clock is stopped.
  if (!clock.isPlaying) server.advance(spikePreviewMs);
});

panel.addButton('Restart', () => {
  server = startServer();
});
