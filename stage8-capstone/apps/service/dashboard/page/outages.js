// Finds the tiers of which too few servers are left for a purchase to pass.

import { hasMajority } from './quorum.js';
import { isBehindBalancer, isReachable, sectionIdOf } from './tiers.js';

/** @import {Server} from './state.js' */

/** What it means if no server takes requests, by the ID of a tier's section and from front to back. */
const outages = {
  'to-frontends': 'Both outer balancers are out, so no one can reach the shop.',
  frontends: 'All frontends are out, so no one can reach the shop.',
  'to-gateways': 'Both inner balancers are out, so no seat can be sold.',
  gateways: 'Both gateways are out, so no seat can be sold.',
  servers: 'All application servers are out, so no seat can be sold.',
  'store-clients': 'All store clients are out, so no seat can be sold.',
  providers: 'The payment provider is out, so no seat can be sold.',
};

/** @param {Server} server */
function takesRequests(server) {
  return isReachable(server) && !(server.isDrained && isBehindBalancer(server));
}

/**
 * Describes the first outage that a purchase would meet, or returns an empty string.
 * @param {Server[]} servers
 */
export function describeOutage(servers) {
  for (const [section, outage] of Object.entries(outages)) {
    const tier = servers.filter((server) => sectionIdOf(server) === section);
    const isUnused = section === 'store-clients' && tier.length === 0; // as with PostgreSQL
    if (!isUnused && !tier.some(takesRequests)) return outage;
  }

  const replicas = servers.filter(({ tier, isReplica }) => tier === 'database' && isReplica);
  if (replicas.length > 0 && !hasMajority(replicas)) {
    return 'The store has lost its majority, so no seat can be sold.';
  }
  return '';
}
