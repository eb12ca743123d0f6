// Arithmetic for positions on the screen.

/** @typedef {{x: number, y: number}} Point */

/**
 * Limits a value to a range. If the range is empty, `min` wins.
 * @param {number} value
 * @param {number} min
 * @param {number} max
 */
export function clamp(value, min, max) {
  return Math.max(min, Math.min(max, value));
}

/**
 * Returns `from` for a share of 0, and `to` for a share of 1.
 * @param {number} from
 * @param {number} to
 * @param {number} share
 */
export function interpolate(from, to, share) {
  return from + share * (to - from);
}

/**
 * Returns the length of the straight line between two points.
 * @param {Point} from
 * @param {Point} to
 */
export function distance(from, to) {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/**
 * Returns the direction in radians, clockwise from the x axis.
 * @param {Point} from
 * @param {Point} to
 */
export function direction(from, to) {
  return Math.atan2(to.y - from.y, to.x - from.x);
}
