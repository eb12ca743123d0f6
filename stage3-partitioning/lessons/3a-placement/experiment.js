// A ring with 1,000 keys, to which the reader adds nodes and tokens.

import {
  checkboxes,
  radioButtons,
  slider,
  textField,
} from '../../../viewer/experiment/controls.js';
import { Panel } from '../../../viewer/experiment/panel.js';
import { box, circle, line, polyline, text } from '../../../viewer/experiment/shapes.js';
import {
  hash,
  indexOfNextToken,
  ownerByRemainder,
  ownerOnRing,
  preferenceList,
  tokensOf,
} from './model.mjs';

/** @import {Point} from '../../../viewer/experiment/shapes.js' */
/** @import {Token} from './model.mjs' */

/**
 * @typedef {object} PlacedKey
 * @property {bigint} position
 * @property {string} owner
 * @property {boolean} hasMoved whether the reader's latest change gave it a new owner
 */

/** @type {Record<string, string>} */
const nodeColors = { A: 'blue', B: 'orange', C: 'green', D: 'purple', E: 'olive', F: 'gray' };
const keyCount = 1000;
const keyPositions = Array.from({ length: keyCount }, (_, index) => hash(`photo${index}`));
const replicaCount = 3;

/** This prefix gives the nodes typical shares, and first tokens whose labels don't overlap. */
const namePrefix = 'rack335-';

// From the center outward, the picture has a band of keys, the ring, and the reader's own key.
const centerX = 180;
const centerY = 142;
const keyBand = { radius: 68, width: 35 };
const ringRadius = 116;
const lookupRadius = 135;
const segmentsPerTurn = 90;
const maxLabeledTokens = 18;
const dotRadius = { key: 1.2, movedKey: 2.6, readersKey: 5, token: 10 };

/** A tick across the walk's end points at the token that it has found. */
const tickRadius = { outer: lookupRadius + 1, inner: lookupRadius - 10 };

/** The middle of the ring has four lines of text. */
const captionY = {
  key: centerY - 30,
  owner: centerY - 12,
  heading: centerY + 10,
  replicas: centerY + 28,
};

// A bar chart of the nodes' shares goes below the ring.
const bars = { bottom: 332, maxHeight: 44, width: 40, spacing: 58, labelY: 344 };

const settings = { placement: 'ring', nodes: ['A', 'B', 'C'], tokensPerNode: 1, key: 'sunset.jpg' };

/** @type {string[]} the owner of each key in the previous picture */
let previousOwners = [];

/**
 * Returns an angle as a fraction of a clockwise turn from the top.
 * @param {bigint} position
 */
function angleOf(position) {
  return Number(position) / 2 ** 64;
}

/**
 * @param {number} angle
 * @param {number} radius
 * @returns {Point}
 */
function pointAt(angle, radius) {
  const radians = 2 * Math.PI * angle;
  return [centerX + radius * Math.sin(radians), centerY - radius * Math.cos(radians)];
}

/**
 * Draws a clockwise arc between two angles, which is a full circle if they are equal.
 * @param {{from: number, to: number, radius: number, style: string}} options
 */
function arc({ from, to, radius, style }) {
  const length = to > from ? to - from : to - from + 1;
  const segmentCount = Math.ceil(segmentsPerTurn * length);

  const points = [];
  for (let index = 0; index <= segmentCount; index++) {
    points.push(pointAt(from + (length * index) / segmentCount, radius));
  }
  return polyline(points, style);
}

function drawEmptyRing() {
  return [arc({ from: 0, to: 0, radius: ringRadius, style: 'grid' })];
}

/**
 * Colors each arc of the ring by the token at its end.
 * @param {Token[]} tokens
 */
function drawRing(tokens) {
  const arcs = tokens.map(({ node, position }, index) => {
    const previous = tokens[(index + tokens.length - 1) % tokens.length];
    const from = angleOf(previous.position);
    const style = `thick ${nodeColors[node]}`;
    return arc({ from, to: angleOf(position), radius: ringRadius, style });
  });
  if (tokens.length > maxLabeledTokens) return arcs;

  const labels = tokens.flatMap(({ node, position }) => {
    const center = pointAt(angleOf(position), ringRadius);
    return [circle(center, dotRadius.token, `hollow ${nodeColors[node]}`), text(center, node)];
  });
  return [...arcs, ...labels];
}

/**
 * Draws the walk from the reader's key to the next token, and lists the key's replicas.
 * @param {Token[]} tokens
 * @param {bigint} position
 */
function drawLookup(tokens, position) {
  const nextToken = tokens[indexOfNextToken(tokens, position)];
  const to = angleOf(nextToken.position);
  const replicas = preferenceList(tokens, position).slice(0, replicaCount);

  return [
    arc({ from: angleOf(position), to, radius: lookupRadius, style: 'dashed' }),
    line(pointAt(to, tickRadius.outer), pointAt(to, tickRadius.inner)),
    text([centerX, captionY.heading], 'preference list:'),
    text([centerX, captionY.replicas], replicas.join(', ')),
  ];
}

/** @param {PlacedKey[]} keys */
function drawKeys(keys) {
  return keys.map(({ position, owner, hasMoved }, index) => {
    // Spreading the keys across the band keeps them from hiding each other.
    const center = pointAt(angleOf(position), keyBand.radius + (index % keyBand.width));
    return circle(center, hasMoved ? dotRadius.movedKey : dotRadius.key, nodeColors[owner]);
  });
}

/**
 * @param {bigint} position
 * @param {string} owner
 */
function drawReadersKey(position, owner) {
  return [
    circle(pointAt(angleOf(position), lookupRadius), dotRadius.readersKey),
    text([centerX, captionY.key], '● your key'),
    text([centerX, captionY.owner], `belongs to ${owner}`),
  ];
}

/** @param {number[]} shares the number of keys that each node owns */
function drawShares(shares) {
  const heightPerKey = bars.maxHeight / Math.max(...shares);
  const middleIndex = (shares.length - 1) / 2;

  return settings.nodes.flatMap((node, index) => {
    const x = centerX + bars.spacing * (index - middleIndex);
    const height = heightPerKey * shares[index];
    const bar = { x: x - bars.width / 2, y: bars.bottom - height, width: bars.width, height };
    return [box(bar, nodeColors[node]), text([x, bars.labelY], `${node}: ${shares[index]}`)];
  });
}

/** @param {PlacedKey[]} keys */
function describeMoves(keys) {
  const moved = keys.filter((key) => key.hasMoved);
  const total = keyCount.toLocaleString('en-US');
  if (moved.length === 0) return `Each dot is one of ${total} keys.`;

  const destinations = [...new Set(moved.map((key) => key.owner))].sort();
  return `${moved.length} of ${total} keys moved (large dots), to ${destinations.join(', ')}.`;
}

/** @param {number[]} shares */
function describeShares(shares) {
  const smallest = Math.min(...shares);
  const largest = Math.max(...shares);
  return `The smallest share is ${smallest} keys, and the largest is ${largest}.`;
}

/**
 * Assigns the keys to their owners, and remembers those for the next call.
 * @param {(position: bigint) => string} ownerOf
 * @returns {PlacedKey[]}
 */
function placeKeys(ownerOf) {
  const keys = keyPositions.map((position, index) => {
    const owner = ownerOf(position);
    const hasMoved = previousOwners.length > 0 && previousOwners[index] !== owner;
    return { position, owner, hasMoved };
  });

  previousOwners = keys.map((key) => key.owner);
  return keys;
}

function draw() {
  const { nodes } = settings;
  if (nodes.length === 0) {
    previousOwners = [];
    return { shapes: drawEmptyRing(), summary: 'Without nodes, no key has an owner.' };
  }

  const usesRing = settings.placement === 'ring';
  const tokens = tokensOf(nodes, settings.tokensPerNode, namePrefix);

  /** @param {bigint} position */
  const ownerOf = (position) =>
    usesRing ? ownerOnRing(tokens, position) : ownerByRemainder(nodes, position);

  const keys = placeKeys(ownerOf);
  const shares = nodes.map((node) => keys.filter((key) => key.owner === node).length);
  const readersKey = hash(settings.key);
  const owner = ownerOf(readersKey);

  const shapes = drawKeys(keys);
  if (usesRing) {
    shapes.push(...drawRing(tokens), ...drawLookup(tokens, readersKey));
  } else {
    shapes.push(...drawEmptyRing());
  }
  shapes.push(...drawReadersKey(readersKey, owner), ...drawShares(shares));

  const summary = `${describeMoves(keys)} ${describeShares(shares)} Your key belongs to ${owner}.`;
  return { shapes, summary };
}

new Panel({
  title: 'Keys and their owners on a hash ring',
  height: 354,
  settings,
  controls: [
    checkboxes({ name: 'nodes', title: 'Nodes', values: Object.keys(nodeColors) }),
    radioButtons({ name: 'placement', title: 'Placement', values: ['ring', 'hash % n'] }),
    slider({ name: 'tokensPerNode', title: 'Tokens per node', min: 1, max: 100 }),
    textField({ name: 'key', title: 'Your key', maxLength: 40 }),
  ],
  draw,
});
