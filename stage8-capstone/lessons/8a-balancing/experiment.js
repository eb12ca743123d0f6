// The ticket shop in slow motion. The reader chooses the algorithm, the load and the speed of each
// host.

import { chart } from '../../../viewer/experiment/chart.js';
import { Clock } from '../../../viewer/experiment/clock.js';
import { radioButtons, slider } from '../../../viewer/experiment/controls.js';
import { Panel } from '../../../viewer/experiment/panel.js';
import { box, circle, polyline, text } from '../../../viewer/experiment/shapes.js';
import { algorithms, Shop, samplePeriodMs } from './model.mjs';

/** @import {Point} from '../../../viewer/experiment/shapes.js' */
/** @import {Host} from './model.mjs' */

// Requests flow from left to right: into the balancer, along a wire, and into a host.
const left = 2;
const right = 358;
const headingY = 10;
const balancer = { left: 46, width: 68, y: 92 };
const hostColumn = { left: 268, width: 52, firstY: 42, spacing: 50 };
const boxHeight = 38;
const requestRadius = 5.5;

const incoming = { count: 3, spacing: 22, endX: balancer.left + 6 };
const queue = { bendX: 146, headX: 258, spacing: 13, maxVisible: 9, labelX: 262, labelRise: 16 };

/** Inside its box, a host has its current request on the left and its name on the right. */
const insideHost = { requestX: hostColumn.left + 18, maxRadius: 13, nameX: hostColumn.left + 41 };

const latencyChart = { titleX: 198, titleY: 182, top: 200, axisStep: 200 };

const settings = { algorithm: 'round robin', rate: 100, A: 20, B: 20, C: 60 };
let shop = openShop();

/** Returns a shop that has run just long enough for the chart to have a line. */
function openShop() {
  const opened = new Shop(settings, Math.random);
  opened.advance(2 * samplePeriodMs);
  return opened;
}

/** The nearest request disappears behind the balancer at the moment when it arrives. */
function drawIncomingRequests() {
  return Array.from({ length: incoming.count }, (_, place) => {
    const distance = incoming.spacing * (place + shop.waitForNextRequest);
    return circle([incoming.endX - distance, balancer.y], requestRadius, 'blue');
  });
}

function drawBalancer() {
  const { left: x, width, y } = balancer;
  return [
    box({ x, y: y - boxHeight / 2, width, height: boxHeight }, 'hollow'),
    text([x + width / 2, y], 'balancer'),
  ];
}

/**
 * Draws the wire to a host, on which its requests wait.
 * @param {Host} host
 * @param {number} y
 */
function drawQueue(host, y) {
  const start = balancer.left + balancer.width;

  /** @type {Point[]} */
  const wire = [
    [start, balancer.y],
    [queue.bendX, y],
    [hostColumn.left, y],
  ];
  const shapes = [polyline(wire, host === shop.lastChosen ? 'blue' : 'grid')];

  const waitingCount = host.load - 1;
  for (let place = 0; place < Math.min(waitingCount, queue.maxVisible); place++) {
    shapes.push(circle([queue.headX - queue.spacing * place, y], requestRadius, 'orange'));
  }
  if (waitingCount > 0) {
    shapes.push(text([queue.labelX, y - queue.labelRise], `${waitingCount} waiting`, 'end'));
  }
  return shapes;
}

/**
 * @param {Host} host
 * @param {number} row
 */
function drawHost(host, row) {
  const { left: x, width } = hostColumn;
  const y = hostColumn.firstY + hostColumn.spacing * row;
  const shapes = [
    ...drawQueue(host, y),
    box({ x, y: y - boxHeight / 2, width, height: boxHeight }, 'hollow'),
    text([insideHost.nameX, y], host.name),
  ];

  // The current request shrinks, so that its area is proportional to the work that remains.
  if (host.load > 0) {
    const remaining = Math.max(0, 1 - host.workedMs / settings[host.name]);
    const radius = insideHost.maxRadius * Math.sqrt(remaining);
    shapes.push(circle([insideHost.requestX, y], radius, 'blue'));
  }

  shapes.push(text([right, y], host.receivedCount, 'end'));
  return shapes;
}

function drawHeadings() {
  const seconds = (shop.now / 1000).toFixed(2);
  return [
    text([left, headingY], `${seconds} s`, 'start'),
    text([right, headingY], 'received', 'end'),
  ];
}

function drawLatencies() {
  const { titleX, titleY, top, axisStep } = latencyChart;
  const series = [{ style: 'orange', values: shop.worstLatencies }];
  return [
    text([titleX, titleY], 'worst latency of new requests, in ms'),
    ...chart({ top, axisStep, series }),
  ];
}

function summarize() {
  const loads = shop.hosts.map((host) => `${host.load} at ${host.name}`);
  const capacity = shop.hosts.reduce((sum, host) => sum + 1000 / settings[host.name], 0);

  return (
    `In progress: ${loads.join(', ')}. ` +
    `The slowest of the new requests will take ${shop.worstLatencies.at(-1)} ms. ` +
    `Together, the hosts can serve ${Math.round(capacity)} requests per second.`
  );
}

function draw() {
  const shapes = [
    ...drawIncomingRequests(),
    ...shop.hosts.flatMap(drawHost),
    ...drawBalancer(),
    ...drawHeadings(),
    ...drawLatencies(),
  ];
  return { shapes, summary: summarize() };
}

/** @param {Host} host */
function speedSlider({ name }) {
  return slider({ name, title: `${name}’s ms per request`, min: 10, max: 90, step: 5 });
}

const panel = new Panel({
  title: 'A balancer and the queues of three hosts',
  height: 290,
  settings,
  controls: [
    radioButtons({ name: 'algorithm', title: 'Algorithm', values: Object.keys(algorithms) }),
    slider({ name: 'rate', title: 'Requests per second', min: 20, max: 200, step: 10 }),
    ...shop.hosts.map(speedSlider),
  ],
  draw,
});

const clock = new Clock(panel, {
  advance: (ms) => shop.advance(ms),
  speed: 1 / 8,
  skip: { label: 'Skip 1 s', ms: 1000 },
});
clock.start();

panel.addButton('Restart', () => {
  shop = openShop();
});
