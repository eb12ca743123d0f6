// Finds room for the labels in one frame of the network.
//
// The cost of a spot is its distance in pixels from the label's subject, plus a penalty for
// whatever it would hide.

/** @import {Point} from '../util/geometry.js' */
import { clamp, interpolate } from '../util/geometry.js';
import { range } from '../util/lists.js';

/**
 * @typedef {{width: number, height: number}} Size
 * @typedef {Point & Size} Box the point is its center
 * @typedef {Box & {cost: number}} Spot
 */

/**
 * @typedef {object} Wish
 * @property {Point} subject what the label is about
 * @property {boolean} isFocus the focused label is placed at any cost
 * @property {boolean} prefersSide whether it belongs beside its subject, or else above or below
 */

/** Above this cost, we would rather omit a label. */
export const acceptableCost = 60;
const costOfHidingPacket = 500;
const costOfHidingPointOfCut = 5;
const costOfSeemingToBeOfAnotherNode = 300;
const costPerPixelOffAxis = 1 / 8;

const packetRadius = 9;
const marginBetweenBoxes = 3;
const marginToEdge = 2;
const minGapToSubject = 10;

/** We sample each cut link at this many points. */
const pointsPerCut = 10;

const searchStep = 6;
const searchWidth = { ordinary: 90, focus: 300 };

export class LabelLayout {
  #room;
  #discs;
  #taken;
  #packets;
  #visibleCuts;

  /**
   * @param {Size} room
   * @param {object} obstacles
   * @param {Box[]} obstacles.discs
   * @param {Point[]} obstacles.packets
   * @param {[Point, Point][]} obstacles.cuts the two ends of each cut link
   */
  constructor(room, { discs, packets, cuts }) {
    this.#room = room;
    this.#discs = discs;
    this.#taken = [...discs];
    this.#packets = packets.map((center) => boxAround(center, packetRadius));
    this.#visibleCuts = cuts.map(([from, to]) => samplePoints(from, to));
  }

  /**
   * Returns the cheapest free spot, or null if there is none.
   * @param {Wish} wish
   * @param {Size} size
   */
  bestSpot({ subject, isFocus, prefersSide }, size) {
    const reach = isFocus ? searchWidth.focus : searchWidth.ordinary;
    const xs = positionsNear(subject.x, size.width + reach);
    const ys = positionsNear(subject.y, size.height + reach);
    const axis = prefersSide ? 'y' : 'x';
    const candidates = ys.flatMap((y) => xs.map((x) => this.#moveInside({ x, y }, size)));

    /** @type {Spot | null} */
    let best = null;
    let limit = isFocus ? Infinity : acceptableCost;
    for (const box of candidates) {
      const offAxis = Math.abs(box[axis] - subject[axis]);
      const distance = gapBetween(box, subject) + offAxis * costPerPixelOffAxis;
      if (distance >= limit || !this.#isFree(box, subject)) continue;

      const isMisleading = prefersSide && this.#isCloserToAnotherNode(box, subject);
      const cost =
        distance + this.#penaltyAt(box) + (isMisleading ? costOfSeemingToBeOfAnotherNode : 0);
      if (cost >= limit) continue;
      best = { ...box, cost };
      limit = cost;
    }
    return best;
  }

  /**
   * Returns the spot at this offset from the subject, or null if it is taken.
   * @param {Point} subject
   * @param {Point} offset
   * @param {Size} size
   */
  spotAt(subject, offset, size) {
    const box = this.#moveInside({ x: subject.x + offset.x, y: subject.y + offset.y }, size);
    return this.#isFree(box, subject) ? { ...box, cost: 0 } : null;
  }

  /**
   * Records that a label has been put here.
   * @param {Box} box
   */
  occupy(box) {
    this.#taken.push(box);
    this.#visibleCuts = this.#visibleCuts.map((points) =>
      points.filter((point) => !areTooClose(box, point)),
    );
  }

  /**
   * @param {Point} center
   * @param {Size} size
   */
  #moveInside({ x, y }, { width, height }) {
    const minX = width / 2 + marginToEdge;
    const minY = height / 2 + marginToEdge;
    return {
      x: clamp(x, minX, this.#room.width - minX),
      y: clamp(y, minY, this.#room.height - minY),
      width,
      height,
    };
  }

  /**
   * @param {Box} box
   * @param {Point} subject
   */
  #isFree(box, subject) {
    if (gapBetween(box, subject) < minGapToSubject) return false;
    return !this.#taken.some((other) => areTooClose(box, other));
  }

  /**
   * @param {Box} box
   * @param {Point} subject the center of a node's disc
   */
  #isCloserToAnotherNode(box, subject) {
    return this.#discs.some((disc) => gapBetween(box, disc) < gapBetween(box, subject));
  }

  /**
   * A label may cross a cut link, provided that most of the link remains visible.
   * @param {Box} box
   */
  #penaltyAt(box) {
    const hidesPacket = this.#packets.some((packet) => areTooClose(box, packet));
    let penalty = hidesPacket ? costOfHidingPacket : 0;

    for (const points of this.#visibleCuts) {
      const hiddenCount = points.filter((point) => areTooClose(box, point)).length;
      const staysVisible = points.length - hiddenCount > pointsPerCut / 2;
      penalty += hiddenCount * (staysVisible ? costOfHidingPointOfCut : acceptableCost);
    }
    return penalty;
  }
}

/**
 * Returns the square that encloses a circle.
 * @param {Point} center
 * @param {number} radius
 * @returns {Box}
 */
export function boxAround({ x, y }, radius) {
  return { x, y, width: 2 * radius, height: 2 * radius };
}

/**
 * @param {Point} from
 * @param {Point} to
 */
function samplePoints(from, to) {
  return range(pointsPerCut).map((index) => {
    const share = index / (pointsPerCut - 1);
    const point = { x: interpolate(from.x, to.x, share), y: interpolate(from.y, to.y, share) };
    return boxAround(point, 0);
  });
}

/**
 * Returns positions that alternate around the center, with the nearest first.
 * @param {number} center
 * @param {number} width
 */
function positionsNear(center, width) {
  return range(Math.floor(width / searchStep)).map((index) => {
    const distance = Math.ceil(index / 2) * searchStep;
    return index % 2 === 1 ? center + distance : center - distance;
  });
}

/**
 * @param {Box} box
 * @param {Point} point
 */
function gapBetween(box, point) {
  const horizontal = Math.max(0, Math.abs(box.x - point.x) - box.width / 2);
  const vertical = Math.max(0, Math.abs(box.y - point.y) - box.height / 2);
  return Math.hypot(horizontal, vertical);
}

/**
 * @param {Box} one
 * @param {Box} other
 */
function areTooClose(one, other) {
  const horizontalGap = Math.abs(one.x - other.x) - (one.width + other.width) / 2;
  const verticalGap = Math.abs(one.y - other.y) - (one.height + other.height) / 2;
  return horizontalGap < marginBetweenBoxes && verticalGap < marginBetweenBoxes;
}
