// Lays out a bar for each operation, putting a client's concurrent operations side by side.
//
// An operation without a result would displace all later ones. It therefore gets only a short bar,
// which continues as a thin *tail* along the right edge of the client's column.

/** @import {Operation} from '../../run/operations.js' */
/** @import {Run} from '../../run/run.js' */
/** @import {Rows} from './rows.js' */
import { clamp, interpolate } from '../../util/geometry.js';

/** How far a bar extends beyond its call and its result. */
export const barMargin = 7;
const openBarHeight = 72;

/**
 * @typedef {object} Bar
 * @property {Operation} operation
 * @property {number} lane
 * @property {number} top
 * @property {number} bodyBottom
 * @property {number} bottom where the tail ends, if there is one
 * @property {number[]} cluster shared by overlapping bars: how far down each slot is taken
 * @property {number} slot the bar's place in its cluster, from the left
 * @property {number | null} tail counts the client's earlier tails
 * @property {number | null} effectY where its linearization point is
 */

export class Bars {
  /** @type {Map<Operation, Bar>} */
  #byOperation = new Map();
  /** @type {Map<number, number[]>} each lane's latest cluster */
  #clusters = new Map();
  /** @type {Map<number, number>} */
  #tailCounts = new Map();
  /** @type {Map<number, number>} */
  #slotCounts = new Map();

  /**
   * @param {Run} run
   * @param {Rows} rows
   */
  constructor(run, rows) {
    for (const operation of run.operations) {
      if (rows.isShown(operation.call)) this.#add(operation, run, rows);
    }
    this.all = [...this.#byOperation.values()];
  }

  /**
   * Returns the operation's bar, or undefined if it is hidden.
   * @param {Operation | undefined} operation
   */
  of(operation) {
    return operation && this.#byOperation.get(operation);
  }

  /**
   * Returns the number of the client's operations that have no result.
   * @param {number} lane
   */
  tailCount(lane) {
    return this.#tailCounts.get(lane) ?? 0;
  }

  /**
   * Returns the largest number of bars that are side by side.
   * @param {number} lane
   */
  slotCount(lane) {
    return this.#slotCounts.get(lane) ?? 1;
  }

  /**
   * @param {Operation} operation
   * @param {Run} run
   * @param {Rows} rows
   */
  #add(operation, run, rows) {
    const { call, result } = operation;
    const lane = run.laneOf(call);
    const top = rows.y(call) - barMargin;
    const bottom = result ? rows.y(result) + barMargin : rows.endY;
    const bodyBottom = result ? bottom : Math.min(bottom, top + openBarHeight);

    const { cluster, slot } = this.#takeSlot(lane, top, bodyBottom);

    const tail = result ? null : this.tailCount(lane);
    if (tail !== null) this.#tailCounts.set(lane, tail + 1);

    const pointY = linearizationY(operation, run, rows);
    const effectY = pointY === null ? null : clamp(pointY, top, bottom);
    const bar = { operation, lane, top, bodyBottom, bottom, cluster, slot, tail, effectY };
    this.#byOperation.set(operation, bar);
  }

  /**
   * Reserves the leftmost free slot for a bar. A bar that overlaps no other begins a new cluster.
   * @param {number} lane
   * @param {number} top
   * @param {number} bottom
   */
  #takeSlot(lane, top, bottom) {
    const latest = this.#clusters.get(lane) ?? [];
    const cluster = latest.some((end) => end > top) ? latest : [];

    const freeSlot = cluster.findIndex((end) => end <= top);
    const slot = freeSlot >= 0 ? freeSlot : cluster.length;
    cluster[slot] = bottom;

    this.#clusters.set(lane, cluster);
    this.#slotCounts.set(lane, Math.max(this.slotCount(lane), cluster.length));
    return { cluster, slot };
  }
}

/**
 * Places a linearization point between the preceding event and the next one that is shown.
 * @param {Operation} operation
 * @param {Run} run
 * @param {Rows} rows
 */
function linearizationY({ effect }, { events }, rows) {
  if (!effect) return null;

  let next = effect.after + 1;
  while (next < events.length && !rows.isShown(events[next])) next += 1;

  const from = rows.y(events[effect.after]);
  const to = Math.max(from, rows.y(events[next]));
  return interpolate(from, to, effect.share);
}
