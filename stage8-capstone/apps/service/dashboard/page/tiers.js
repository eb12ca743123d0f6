// Knows where each kind of server belongs on the page, which has one section per tier.

/** @import {Server} from './state.js' */

/** @param {string} tier */
function sectionOfBalancersFor(tier) {
  return document.getElementById(`to-${tier}`);
}

/** @param {Server} server */
export function isBehindBalancer({ tier }) {
  return sectionOfBalancersFor(tier) !== null;
}

/**
 * Returns the section for a server's card, or null if the page doesn't show its tier.
 * @param {Server} server
 */
export function sectionOf({ tier, balances }) {
  if (balances) return sectionOfBalancersFor(balances);
  return document.getElementById(tier === 'store-clients' ? 'database' : tier);
}
