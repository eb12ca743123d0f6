// Knows what each kind of server does, and where it belongs on the page.

/** @import {Server} from './state.js' */

/**
 * By the ID of a tier's section.
 * @type {Record<string, string>}
 */
const jobs = {
  'to-frontends': 'Accepts the visitors’ connections, and picks a frontend for each request.',
  frontends: 'Builds the shop’s pages, counts their audience, and passes orders on.',
  'to-gateways': 'Picks a gateway for each request from a frontend.',
  gateways: 'The front half of the box office, which picks an application server.',
  servers: 'The back half of the box office, which claims seats and has customers charged.',
  'store-clients':
    'Runs the store’s client on behalf of the application servers: it finds the leader, and ' +
    'retries a call until it succeeds.',
  providers:
    'Stands in for another company’s service, which charges customers. It has no twin, so ' +
    'no sale can complete without it.',
  database: 'Part of the replicated database that records who has each seat.',
  controllers: 'A replica of the map that assigns each shard to a group.',
  collectors: 'Receives a copy of every server’s log records.',
  caches: 'Holds seat maps and sessions for all frontends.',
};

const jobInGroup = 'A replica of the shards that its group holds.';

/** @param {Server} server */
export function sectionIdOf({ tier, balances }) {
  return balances ? `to-${balances}` : tier;
}

/**
 * Returns the element that holds a server's card, or null if the page doesn't show its tier.
 * @param {Server} server
 */
export function containerOf(server) {
  return document.querySelector(`#${sectionIdOf(server)} .servers`);
}

/** @param {Server} server */
export function jobOf(server) {
  return jobs[sectionIdOf(server)] ?? jobInGroup;
}

/** @param {Server} server */
export function isBehindBalancer({ tier }) {
  return `to-${tier}` in jobs;
}

/** @param {Server[]} servers */
export function outerBalancers(servers) {
  return servers.filter(({ balances }) => balances === 'frontends');
}

/** @param {Server} server */
export function isReachable({ condition, isIsolated }) {
  return condition === 'up' && !isIsolated;
}
