// Connects the tiers with lines, and traces the way of a purchase along them.
//
// We know each server's rate, but not how it divides among the servers of the next tier. All lines
// between two tiers therefore meet in a hub, and the width of each shows the rate of its server.

import { find, findAll, svgElement } from '../../../../../viewer/experiment/dom.js';
import { serversOnTrail } from './purchase.js';

/** @import {Server, State} from './state.js' */

/** @typedef {{x: number, y: number}} Point */

/**
 * The space between two columns, with the IDs of the sections on either side.
 * @typedef {{from: string, to: string[]}} Hop
 */

/** A line has its full width at this many requests per second, unless some server gets more. */
const fullRate = 100;
const fullWidthPixels = 12;

/** @returns {Hop[]} */
function findHops() {
  // The application servers talk to PostgreSQL directly.
  const hasStoreClients = findAll('#store-clients .server').length > 0;

  return [
    { from: 'to-frontends', to: ['frontends'] },
    { from: 'frontends', to: ['to-gateways'] },
    { from: 'to-gateways', to: ['gateways'] },
    { from: 'gateways', to: ['servers'] },
    { from: 'servers', to: ['providers', hasStoreClients ? 'store-clients' : 'database'] },
    { from: 'store-clients', to: ['database'] },
  ];
}

/**
 * Returns the middle of an element's left and right edges, in the coordinates of the picture.
 * @param {Element} element
 */
function edgesOf(element) {
  const origin = find('#lines').getBoundingClientRect();
  const { left, right, top, height } = element.getBoundingClientRect();
  const y = top + height / 2 - origin.y;

  return { left: { x: left - origin.x, y }, right: { x: right - origin.x, y } };
}

/** @param {string} section */
function containerIn(section) {
  return find(`#${section} .servers`);
}

/**
 * @param {Hop} hop
 * @returns {Point}
 */
function hubOf({ from, to }) {
  const start = edgesOf(containerIn(from)).right;
  const end = edgesOf(containerIn(to[0])).left;
  return { x: (start.x + end.x) / 2, y: start.y };
}

/**
 * Returns the path of an S-shaped curve.
 * @param {Point} from
 * @param {Point} to
 */
function curve(from, to) {
  const middle = (from.x + to.x) / 2;
  return `M${from.x},${from.y}C${middle},${from.y},${middle},${to.y},${to.x},${to.y}`;
}

/**
 * Returns the curves that lead from the senders to a hop's hub, and from there to the receivers.
 * @param {Hop} hop
 * @param {(section: string) => Element[]} endsIn chooses the senders or receivers in a section
 */
function curvesOf(hop, endsIn) {
  const senders = endsIn(hop.from);
  const receivers = hop.to.flatMap(endsIn);
  if (senders.length === 0 || receivers.length === 0) return [];

  const hub = hubOf(hop);
  return [
    ...senders.map((end) => ({ end, path: curve(edgesOf(end).right, hub) })),
    ...receivers.map((end) => ({ end, path: curve(hub, edgesOf(end).left) })),
  ];
}

/** @param {Server[]} servers */
function drawTraffic(servers) {
  const rates = new Map(servers.map(({ name, numbers }) => [name, numbers.rate ?? 0]));
  const pixelsPerRequest = fullWidthPixels / Math.max(fullRate, ...rates.values());

  /** @param {string} section */
  const cardsIn = (section) => findAll(`#${section} .server`);

  const shapes = [];
  for (const { end, path } of findHops().flatMap((hop) => curvesOf(hop, cardsIn))) {
    const width = pixelsPerRequest * (rates.get(end.id) ?? 0);
    shapes.push(svgElement('path', { class: 'track', d: path }));
    shapes.push(svgElement('path', { class: 'flow', d: path, 'stroke-width': width }));
  }
  find('#traffic').replaceChildren(...shapes);
}

/**
 * Returns the curves of a purchase's trail.
 *
 * Balancers and the store keep no records, so we don't know which of them took part. The trail thus
 * passes between each pair of twins, and ends at the provider, whose response is on record.
 * @param {Server[]} servers those that are known to have handled the purchase
 */
function traceTrail(servers) {
  if (servers.length === 0) return [];

  const balancerSections = ['to-frontends', 'to-gateways'];
  const names = servers.map(({ name }) => name);

  /** @param {string} section */
  const stopsIn = (section) =>
    balancerSections.includes(section)
      ? [containerIn(section)]
      : findAll(`#${section} .server`).filter((card) => names.includes(card.id));

  const betweenTiers = findHops().flatMap((hop) => curvesOf(hop, stopsIn));
  const betweenTwins = balancerSections.map((section) => edgesOf(containerIn(section)));
  return [
    ...betweenTiers.map(({ path }) => path),
    ...betweenTwins.map(({ left, right }) => curve(left, right)),
  ];
}

/** @param {State} state */
export function drawLines(state) {
  drawTraffic(state.servers);
  find('#trail').setAttribute('d', traceTrail(serversOnTrail(state)).join(''));
}
