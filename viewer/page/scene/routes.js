// The paths along which packets travel between the discs of a network.

/** @import {Point} from '../util/geometry.js' */
import { direction, distance } from '../util/geometry.js';

/** @typedef {Point & {angle: number}} Pose a position, with the direction of travel in radians */

export const discRadius = 21;

/** The distance from a disc's center at which a packet starts and ends. */
const packetMargin = discRadius + 14;

/** Packets keep to the right of their link, so that the two directions don't collide. */
const laneOffset = 7;

/**
 * Returns a point on the way from one disc to another.
 * @param {Point} start the center of the sender's disc
 * @param {Point} end the center of the receiver's disc
 * @param {number} share how much of the way lies behind the point
 * @param {{offset?: number}} options how far to the right of the link the point is
 */
export function pointBetween(start, end, share, { offset = laneOffset } = {}) {
  const length = distance(start, end) - 2 * packetMargin;
  const ahead = packetMargin + share * length;
  return poseAt(start, direction(start, end), { ahead, right: offset });
}

/**
 * Returns a point on the circle around a disc, which is the way of a message to its own sender.
 * @param {Point} center
 * @param {number} share
 */
export function pointOnLoop(center, share) {
  return poseAt(center, 2 * Math.PI * share, { ahead: 0, right: -packetMargin });
}

/**
 * @param {Point} origin
 * @param {number} angle
 * @param {{ahead: number, right: number}} offset as seen when facing in that direction
 * @returns {Pose}
 */
function poseAt(origin, angle, { ahead, right }) {
  return {
    x: origin.x + ahead * Math.cos(angle) - right * Math.sin(angle),
    y: origin.y + ahead * Math.sin(angle) + right * Math.cos(angle),
    angle,
  };
}
