// Links each partition to its leader and to its worker, with dots that move while lines flow.

import { find } from '../../../../viewer/experiment/dom.js';
import { cardOf } from './cards.js';

/** @import {State} from './server.js' */

/**
 * @typedef {object} Link
 * @property {HTMLElement} from
 * @property {HTMLElement} to
 * @property {boolean} isFlowing
 */

/** @type {number[]} each partition's number of lines at the previous update */
let previousLineCounts = [];

/**
 * @param {State} state
 * @returns {Link[]}
 */
function linksOf({ workers, partitions }) {
  const links = [];

  for (const [number, { leader, worker, behind, lines }] of partitions.entries()) {
    const card = cardOf('partition', number);
    const hasLeader = leader !== 0;
    const isGrowing = lines > (previousLineCounts[number] ?? 0);

    if (hasLeader) {
      links.push({ from: cardOf('broker', leader), to: card, isFlowing: isGrowing });
    }
    if (workers[worker - 1].isUp) {
      const isFlowing = hasLeader && (isGrowing || behind > 0);
      links.push({ from: card, to: cardOf('worker', worker), isFlowing });
    }
  }
  return links;
}

/**
 * Returns the path of an S-shaped curve from the right edge of one card to the left of another.
 * @param {Link} link
 * @param {DOMRect} canvas
 */
function curveOf({ from, to }, canvas) {
  const source = from.getBoundingClientRect();
  const startX = source.right - canvas.left;
  const startY = source.top + source.height / 2 - canvas.top;

  const target = to.getBoundingClientRect();
  const endX = target.left - canvas.left;
  const endY = target.top + target.height / 2 - canvas.top;

  const middleX = (startX + endX) / 2;
  return `M${startX},${startY}C${middleX},${startY},${middleX},${endY},${endX},${endY}`;
}

/**
 * Redraws the links, which requires that the cards are already in place.
 * @param {State} state
 */
export function drawLinks(state) {
  const links = linksOf(state);
  previousLineCounts = state.partitions.map(({ lines }) => lines);

  // We reuse the paths, because a new one would restart the animation of its dots.
  const svg = find('#links');
  while (svg.children.length < links.length) {
    svg.append(document.createElementNS('http://www.w3.org/2000/svg', 'path'));
  }

  const canvas = svg.getBoundingClientRect();
  for (const [index, path] of [...svg.children].entries()) {
    const link = links.at(index);
    path.setAttribute('d', link ? curveOf(link, canvas) : '');
    path.classList.toggle('moves', link?.isFlowing ?? false);
  }
}
