// The roles that tools/shared/view/roles.h infers from the nodes' views.

/** @import {Role} from './recording.js' */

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
  return color === 'green';
}

/**
 * Whether the role is anything other than that of a follower or a backup.
 * @param {Role} role
 */
export function isNotable({ color }) {
  return color !== 'line';
}

/**
 * Returns a color that has enough contrast with text, unlike that of a follower's line.
 * @param {string} color
 */
export function strongColor(color) {
  return color === 'line' ? 'faint' : color;
}
