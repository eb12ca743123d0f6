// Sums up how a server is doing, in a few words and a color. Green requires evidence that the
// server does its job, since a process can be running and still be useless.

import { formatSize } from './format.js';
import { problemsOf } from './problems.js';
import { hasMajority, isConfirmedLeader } from './quorum.js';

/** @import {Server} from './state.js' */

/**
 * @typedef {object} Condition
 * @property {string} label
 * @property {'good' | 'warn' | 'bad' | 'idle'} [tone] absent if we know nothing for or against it
 */

/** An application server with more queued work than this counts as overloaded. */
const maxNormalQueueLength = 40;

/** A server turns from yellow to red once this many of its requests fail. */
const badFailurePercent = 50;

/**
 * Returns a clause that says whether the balancers have noticed a server's failure.
 * @param {Server} server
 * @param {Server[]} servers
 */
function routingClause(server, servers) {
  const balancers = servers.filter(({ balances }) => balances === server.tier);
  if (balancers.every(({ numbers }) => numbers.inProgress === undefined)) return '';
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
 * @param {Server[]} servers
 * @returns {Condition | undefined}
 */
function conditionIfUnreachable(server, servers) {
  const routing = routingClause(server, servers);
  const details = routing + lagClause(server);

  if (server.condition === 'down') return { tone: 'bad', label: `down${details}` };
  if (server.condition === 'paused') return { tone: 'warn', label: `paused${details}` };
  if (server.isIsolated) return { tone: 'bad', label: `isolated${routing}` };
  return undefined;
}

/**
 * @param {Server} server
 * @returns {Condition | undefined}
 */
function conditionIfBroken({ problem, isSilent, isNew }) {
  if (problem !== '') return { tone: 'bad', label: 'failing' };
  if (isSilent && !isNew) return { tone: 'warn', label: 'not responding' };
  return undefined;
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
    if (!hasMajority(group)) return { tone: 'bad', label: 'no majority' };
    if (isConfirmedLeader(server, group)) return { tone: 'good', label: role };

    if (server.log?.role === 'leader') return { tone: 'warn', label: 'unconfirmed leader' };
    return role === 'candidate' ? { tone: 'warn', label: role } : { label: role };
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
  if (status.isStandby) return { tone: 'idle', label: 'standby' };
  if (isNew) return { tone: 'idle', label: 'starting' };
  if (isIdle) return { tone: 'idle', label: 'drained, can be stopped' };
  if (!isDrained) return undefined;

  const label = numbers.inProgress ? `draining, ${numbers.inProgress} left` : 'draining';
  return { tone: 'idle', label };
}

/**
 * @param {Server} server
 * @returns {Condition}
 */
function conditionInService(server) {
  const { tier, gauges, numbers, isSlow, isPartitioned } = server;
  const { usable, rate = 0, goodput = rate } = numbers;
  const queueLength = gauges.octet_queued_work ?? 0;

  if (queueLength > maxNormalQueueLength) return { tone: 'bad', label: 'overloaded' };
  if (gauges.octet_store_failing) return { tone: 'warn', label: 'store unavailable' };
  if (usable === 0) return { tone: 'bad', label: 'ejected by the balancers' };

  if (goodput < rate) {
    const failurePercent = Math.ceil((100 * (rate - goodput)) / rate);
    const tone = failurePercent < badFailurePercent ? 'warn' : 'bad';
    return { tone, label: `${failurePercent}% fail` };
  }

  if (isPartitioned) return { tone: 'warn', label: 'partitioned' };
  if (isSlow) return { tone: 'warn', label: 'slowed by 200 ms' };
  if (problemsOf(server).length > 0) return { tone: 'warn', label: 'reports a problem' };
  if (rate === 0) return { label: 'running' };

  // An application server reports only the work of its cores, not what became of the requests.
  return tier === 'servers' ? { label: 'working' } : { tone: 'good', label: 'serving' };
}

/**
 * Returns the most important thing that can be said about a server.
 * @param {Server} server
 * @param {Server[]} servers all of them
 * @returns {Condition}
 */
export function conditionOf(server, servers) {
  return (
    conditionIfUnreachable(server, servers) ??
    conditionIfBroken(server) ??
    conditionIfReplicated(server, servers) ??
    conditionIfOutOfService(server) ??
    conditionInService(server)
  );
}
