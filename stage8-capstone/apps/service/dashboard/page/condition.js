// Sums up how a server is doing, in a few words and a color.

import { formatSize } from './format.js';
import { isBehindBalancer } from './tiers.js';

/** @import {Server} from './state.js' */

/**
 * @typedef {object} Condition
 * @property {string} label
 * @property {'bad' | 'warn' | 'idle' | 'leads'} [style] a CSS class, unless all is normal
 */

/** An application server with more queued work than this counts as overloaded. */
const maxNormalQueueLength = 40;

/** A server turns from yellow to red once this many of its requests fail. */
const badFailurePercent = 50;

/**
 * Returns a clause that says whether the balancers have noticed a server's failure.
 * @param {Server} server
 */
function routingClause(server) {
  if (!isBehindBalancer(server)) return '';
  return server.numbers.usable ? ', but still gets requests' : ', gets no requests';
}

/**
 * Returns a clause with the replication lag of a database replica.
 * @param {Server} server
 */
function lagClause({ gauges }) {
  const lag = gauges.octet_replication_lag_bytes;
  if (gauges.octet_primary || lag === undefined) return '';
  return `, ${formatSize(lag)} behind`;
}

/**
 * @param {Server} server
 * @returns {Condition | undefined}
 */
function conditionIfUnreachable(server) {
  const details = routingClause(server) + lagClause(server);

  if (server.condition === 'down') return { style: 'bad', label: `down${details}` };
  if (server.condition === 'paused') return { style: 'warn', label: `paused${details}` };
  if (server.isIsolated) return { style: 'bad', label: `isolated${routingClause(server)}` };
  return undefined;
}

/**
 * Whether most servers of a Raft group are reachable, without which none of them can commit.
 * @param {Server[]} group
 */
function hasMajority(group) {
  const reachable = group.filter(({ condition, isIsolated }) => condition === 'up' && !isIsolated);
  return reachable.length > group.length / 2;
}

/**
 * @param {Server} server
 * @param {Server[]} servers
 * @returns {Condition | undefined}
 */
function conditionIfReplicated(server, servers) {
  const { role, tier, gauges } = server;

  if (role) {
    const group = servers.filter((other) => other.tier === tier);
    if (!hasMajority(group)) return { style: 'bad', label: 'no majority' };
    return role === 'leader' ? { style: 'leads', label: role } : { label: role };
  }

  if (gauges.octet_primary) return { label: 'primary' };

  const lag = lagClause(server);
  return lag ? { label: `replica${lag}` } : undefined;
}

/**
 * @param {Server} server
 * @returns {Condition | undefined}
 */
function conditionIfOutOfService({ status, isNew, isIdle, isDrained, numbers }) {
  if (status.isStandby) return { style: 'idle', label: 'standby' };
  if (isNew) return { style: 'idle', label: 'starting' };
  if (isIdle) return { style: 'idle', label: 'drained, can be stopped' };
  if (!isDrained) return undefined;

  const label = numbers.inProgress ? `draining, ${numbers.inProgress} left` : 'draining';
  return { style: 'idle', label };
}

/**
 * @param {Server} server
 * @returns {Condition}
 */
function conditionInService({ gauges, numbers, isSlow }) {
  const { usable, rate = 0, goodput = rate } = numbers;
  const queueLength = gauges.octet_queued_work ?? 0;

  if (queueLength > maxNormalQueueLength) return { style: 'bad', label: 'overloaded' };
  if (gauges.octet_store_failing) return { style: 'warn', label: 'store unavailable' };
  if (usable === 0) return { style: 'bad', label: 'ejected by its balancer' };

  const failurePercent = rate > 0 ? Math.round(100 * (1 - goodput / rate)) : 0;
  if (failurePercent > 0) {
    const style = failurePercent < badFailurePercent ? 'warn' : 'bad';
    return { style, label: `${failurePercent}% of requests fail` };
  }

  if (isSlow) return { style: 'warn', label: 'slow: 200 ms more' };

  // We call a server healthy only if a balancer vouches for it.
  return { label: usable === undefined ? 'running' : 'healthy' };
}

/**
 * Returns the most important thing that can be said about a server.
 * @param {Server} server
 * @param {Server[]} servers all of them
 * @returns {Condition}
 */
export function conditionOf(server, servers) {
  return (
    conditionIfUnreachable(server) ??
    conditionIfReplicated(server, servers) ??
    conditionIfOutOfService(server) ??
    conditionInService(server)
  );
}
