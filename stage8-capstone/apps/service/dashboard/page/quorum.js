// What we can conclude about a Raft group from the reports of its servers.

import { isReachable } from './tiers.js';

/** @import {Server} from './state.js' */

/**
 * Whether most servers of a group are reachable, without which none of them can commit.
 * @param {Server[]} group
 */
export function hasMajority(group) {
  return group.filter(isReachable).length > group.length / 2;
}

/**
 * Returns the servers that report the same term as `server`, including itself.
 * @param {Server} server
 * @param {Server[]} group
 */
export function peersInTerm(server, group) {
  return group.filter((peer) => isReachable(peer) && peer.log?.term === server.log?.term);
}

/**
 * A leader that is cut off keeps calling itself the leader, so we believe one only if a majority
 * reports its term.
 * @param {Server} server
 * @param {Server[]} group
 */
export function isConfirmedLeader(server, group) {
  return server.log?.role === 'leader' && peersInTerm(server, group).length > group.length / 2;
}
