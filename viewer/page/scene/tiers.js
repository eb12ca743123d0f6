// Decides who appears in a scene, and whether in its upper or its lower tier.

/** @import {Display} from '../display.js' */
/** @import {TraceHead} from '../run/trace.js' */
import { range, unique } from '../util/lists.js';

/**
 * A node, or an outsider that a tour adds, such as a customer.
 * @typedef {object} Party
 * @property {number | string} id an outsider's id is its name
 * @property {string} name
 * @property {string} tag the text on its disc
 * @property {string} kind parties of one kind should share a tier
 * @property {boolean} isClient
 */

/** @typedef {{upper: number[], lower: number[]}} Tiers positions in the list of parties */

const cardsAcrossPhone = 4;
const clientNouns = ['client', 'store client', 'gateway'];

/**
 * Returns the nodes, followed by any outsiders.
 * @param {Pick<TraceHead, 'nodes' | 'groups'>} system
 * @param {Display} display
 * @returns {Party[]}
 */
export function findParties({ nodes, groups }, { part, names, page }) {
  const parties = nodes.map((id) => ({
    id,
    name: names.full(id),
    tag: names.tag(id),
    kind: groups.find((group) => group.nodes.includes(id))?.name ?? names.noun(id),
    isClient: clientNouns.includes(names.noun(id)),
  }));

  if (page !== 'tour') return parties;

  const outsiders = Object.entries(part.topic.tour?.outsiders ?? {});
  return [
    ...parties,
    ...outsiders.map(([id, tag]) => ({ id, name: id, tag, kind: id, isClient: true })),
  ];
}

/**
 * Uses the tiers that a tour declares, and otherwise groups the parties by their kinds.
 * @param {Party[]} parties
 * @param {Display} display
 * @returns {Tiers}
 */
export function arrangeTiers(parties, { part, page }) {
  const declared = page === 'tour' && part.topic.tour?.tiers;
  if (!declared) return tiersByKind(parties);

  /** @param {number | string} id */
  const positionOf = (id) => parties.findIndex((party) => party.id === id);
  return { upper: declared.upper.map(positionOf), lower: declared.lower.map(positionOf) };
}

/**
 * Returns the parties' positions in the order in which their cards appear from left to right.
 * @param {Tiers} tiers
 */
export function leftToRight({ upper, lower }) {
  const centers = [upper, lower].flatMap((tier) =>
    tier.map((party, place) => ({ party, x: (place + 0.5) / tier.length })),
  );
  return centers.sort((one, other) => one.x - other.x).map(({ party }) => party);
}

/**
 * Keeps the parties of one kind together, with the most common kind below, provided that both
 * tiers then fit on a phone. Otherwise it splits them evenly.
 * @param {Party[]} parties
 */
function tiersByKind(parties) {
  if (parties.length <= 2) return { upper: [], lower: range(parties.length) };

  const groups = groupByKind(parties);
  const smallestKindFirst = groups.flat();
  const half = parties.length / 2;
  const tierCapacity = Math.max(cardsAcrossPhone, Math.ceil(half));

  const lower = fillTier(groups.toReversed(), half, tierCapacity);
  const upper = smallestKindFirst.filter((position) => !lower.includes(position));
  if (upper.length > 0 && upper.length <= tierCapacity) return { upper, lower };

  const middle = Math.floor(half);
  return { upper: smallestKindFirst.slice(0, middle), lower: smallestKindFirst.slice(middle) };
}

/**
 * Returns the positions of the parties of each kind, with the smallest group first.
 * @param {Party[]} parties
 */
function groupByKind(parties) {
  const positions = range(parties.length);
  const kinds = unique(parties.map(({ kind }) => kind));
  return kinds
    .map((kind) => positions.filter((position) => parties[position].kind === kind))
    .sort((one, other) => one.length - other.length);
}

/**
 * Takes whole groups in order until the tier has at least `target` parties, and skips any group
 * that would exceed its capacity. With a target and a capacity of 4, for example, groups of 3, 2, 2
 * and 1 yield the first and the last.
 * @param {number[][]} groups
 * @param {number} target
 * @param {number} capacity
 */
function fillTier(groups, target, capacity) {
  /** @type {number[]} */
  const tier = [];

  for (const group of groups) {
    if (tier.length >= target) break;
    if (tier.length + group.length <= capacity) tier.push(...group);
  }
  return tier;
}
