// Draws the hash ring from what the balancers have really done. Each of the crowd's visitors is a
// tick at the hash of her key, in the color of the frontend that served her.

import { element, find, svgElement } from '../../../../../viewer/experiment/dom.js';
import { formatShare } from './format.js';
import { hasStage } from './stages.js';
import { outerBalancers } from './tiers.js';

/** @import {Placement, State} from './state.js' */

const ringAlgorithm = 'bounded-hash';

// Distances from the center, in the units of the picture's viewBox.
const innerRadius = 60;
const outerRadius = 82;
const movedRadius = 98;

/** @param {Placement} placement */
function hasMoved({ frontend, before }) {
  return before !== '' && before !== frontend;
}

/** @param {Placement} placement */
function drawTick(placement) {
  return svgElement('path', {
    d: `M0,${-innerRadius}V${-(hasMoved(placement) ? movedRadius : outerRadius)}`,
    transform: `rotate(${360 * placement.position})`,
    'data-frontend': placement.frontend,
  });
}

/** @param {Placement[]} placements */
function drawRing(placements) {
  const band = { r: (innerRadius + outerRadius) / 2, 'stroke-width': outerRadius - innerRadius };

  find('#ring svg').replaceChildren(
    svgElement('circle', band),
    ...placements.map(drawTick),
    svgElement('text', { class: 'count' }, String(placements.length)),
    svgElement('text', { y: 20 }, 'visitors'),
  );
}

/**
 * Returns the number of visitors at each frontend, in the order of their names.
 * @param {Placement[]} placements
 */
function countByFrontend(placements) {
  const names = placements.map(({ frontend }) => frontend).sort();
  return [...new Set(names)].map((name) => {
    return { name, count: names.filter((each) => each === name).length };
  });
}

/** @param {Placement[]} placements */
function listShares(placements) {
  const items = countByFrontend(placements).map(({ name, count }) => {
    const share = element('b', {}, formatShare(count, placements.length));
    const item = element('li', {}, `${name} `, share);
    item.dataset.frontend = name;
    return item;
  });
  find('#shares').replaceChildren(...items);
}

/** @param {State} state */
function describeMoves({ placements, latestAction }) {
  const returned = placements.filter(({ before }) => before !== '');
  if (returned.length === 0) return '';

  const moved = returned.filter(hasMoved);
  if (moved.length === 0) return `Since “${latestAction},” no visitor has moved.`;

  const share = formatShare(moved.length, returned.length);
  const destinations = countByFrontend(moved).map(({ name, count }) => `${count} to ${name}`);
  return `Since “${latestAction},” ${share} of the visitors have moved: ${destinations.join(', ')}.`;
}

/** @param {State} state */
function noteFor({ crowd, placements, servers, stages }) {
  if (!hasStage(stages, 3)) return 'Without stage 3, the frontends take turns.';

  const { algorithm } = outerBalancers(servers)[0];
  if (algorithm !== ringAlgorithm) return `The balancers now use ${algorithm} instead of the ring.`;

  if (crowd === 'none') return 'Send in a crowd to see where the ring puts each visitor.';
  if (placements.length === 0) return 'No frontend has responded to the crowd’s latest requests.';
  return 'Each tick is a visitor, placed by her hash. Long ticks have moved.';
}

/** @param {State} state */
export function showRing(state) {
  drawRing(state.placements);
  listShares(state.placements);
  find('#moves').textContent = describeMoves(state);
  find('#ring .note').textContent = noteFor(state);
}
