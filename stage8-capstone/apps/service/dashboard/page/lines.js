// Draws a line from each server to every server in the next tier. Its width shows the request rate,
// and dots move along it while requests flow.

import { find, findAll, svgElement } from './dom.js';

/** @import {State} from './state.js' */

/**
 * @typedef {object} Connection
 * @property {HTMLElement} from
 * @property {HTMLElement} to
 * @property {number} rate requests per second
 */

/** A line has its full width at this many requests per second, unless some server gets more. */
const fullRate = 100;
const fullWidthPixels = 12;

/**
 * We reuse lines, because a new one would restart the animation of its dots.
 * @type {Map<string, SVGElement>} by the IDs of their two ends
 */
const lines = new Map();

/**
 * We only know the total rate of each server, so we assume that it gets its requests from the
 * previous tier in proportion to the rates there.
 * @param {(card: HTMLElement) => number} rateOf
 * @returns {Connection[]}
 */
function estimateConnections(rateOf) {
  const tiers = findAll('#tiers section');
  const connections = [];

  for (let index = 1; index < tiers.length; index++) {
    const senders = findAll('.card', tiers[index - 1]);
    const totalSent = senders.reduce((sum, sender) => sum + rateOf(sender), 0);

    // The database counts as one receiver, whose rate is unknown.
    const tier = tiers[index];
    const receivers = tier.id === 'database' ? [tier] : findAll('.card', tier);

    for (const from of senders) {
      const share = totalSent > 0 ? rateOf(from) / totalSent : 0;
      for (const to of receivers) connections.push({ from, to, rate: share * rateOf(to) });
    }
  }
  return connections;
}

/**
 * Returns the edges and the center of an element, in the coordinates of the picture.
 * @param {HTMLElement} element
 */
function boundsOf(element) {
  const origin = find('#lines').getBoundingClientRect();
  const { x, y, width, height } = element.getBoundingClientRect();
  const left = x - origin.x;
  const top = y - origin.y;

  return {
    left,
    top,
    right: left + width,
    bottom: top + height,
    x: left + width / 2,
    y: top + height / 2,
  };
}

/**
 * Returns the path of an S-shaped curve. It runs to the right, or downward on a narrow page.
 * @param {Connection} connection
 */
function curveOf(connection) {
  const from = boundsOf(connection.from);
  const to = boundsOf(connection.to);

  const areTiersStacked = getComputedStyle(find('#tiers')).flexDirection === 'column';
  if (areTiersStacked) {
    const middle = (from.bottom + to.top) / 2;
    return `M${from.x},${from.bottom}C${from.x},${middle},${to.x},${middle},${to.x},${to.top}`;
  }

  const middle = (from.right + to.left) / 2;
  return `M${from.right},${from.y}C${middle},${from.y},${middle},${to.y},${to.left},${to.y}`;
}

/** @param {Connection} connection */
function keyOf({ from, to }) {
  return `${from.id}>${to.id}`;
}

/**
 * Returns the line for a connection, which we create on first use.
 * @param {Connection} connection
 */
function lineFor(connection) {
  const existing = lines.get(keyOf(connection));
  if (existing) return existing;

  const track = svgElement('path', {});
  const flow = svgElement('path', { class: 'flows' });
  const dots = svgElement('path', { class: 'dots' });
  const line = svgElement('g', {}, track, flow, dots);

  find('#lines').append(line);
  lines.set(keyOf(connection), line);
  return line;
}

/** @param {Connection[]} connections */
function removeObsoleteLines(connections) {
  const keys = new Set(connections.map(keyOf));
  for (const [key, line] of lines) {
    if (keys.has(key)) continue;
    line.remove();
    lines.delete(key);
  }
}

/** @param {State} state */
export function drawLines({ servers }) {
  const rates = new Map(servers.map(({ name, numbers }) => [name, numbers.rate ?? 0]));
  const pixelsPerRequest = fullWidthPixels / Math.max(fullRate, ...rates.values());

  const connections = estimateConnections((card) => rates.get(card.id) ?? 0);
  removeObsoleteLines(connections);

  // We measure all cards before changing any line, so that the browser computes one layout.
  const curves = connections.map(curveOf);

  for (const [index, connection] of connections.entries()) {
    const line = lineFor(connection);
    for (const path of line.children) path.setAttribute('d', curves[index]);

    find('.flows', line).style.strokeWidth = String(pixelsPerRequest * connection.rate);
    find('.dots', line).style.display = connection.rate > 0 ? '' : 'none';
  }
}
