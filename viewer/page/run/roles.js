// The roles that viewer/roles.h infers from the nodes' views.

/** @import {Role} from './recording.js' */

// A role's name is up to the solution, but C++ classifies it by giving it one of these colors.
const leaderColor = 'green';

/** The color of a follower or a backup, and of a node that has no role. */
export const ordinaryColor = 'line';

/**
 * Returns a text such as "leader, term 2".
 * @param {Role} role
 */
export function roleText({ name, term }) {
  return [name, term].filter(Boolean).join(', ');
}

/**
 * Whether the node is a leader, a primary or the like.
 * @param {Role} role
 */
export function isLeading({ color }) {
  return color === leaderColor;
}

/**
 * Whether the role is anything other than that of a follower or a backup.
 * @param {Role} role
 */
export function isNotable({ color }) {
  return color !== ordinaryColor;
}

/**
 * Returns a color that has enough contrast with text, unlike that of a follower's line.
 * @param {string} color
 */
export function strongColor(color) {
  return color === ordinaryColor ? 'faint' : color;
}
