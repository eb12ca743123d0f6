// The ticket shop behind this lesson's experiment, simulated in steps of one millisecond. Requests
// arrive at regular intervals, and each host works on one at a time.

/**
 * The reader can change these at any time.
 * @typedef {object} Settings
 * @property {string} algorithm a key of `algorithms`
 * @property {number} rate requests per second
 * @property {number} A the milliseconds that host A needs for a request
 * @property {number} B
 * @property {number} C
 */

/**
 * What an algorithm gets to see.
 * @typedef {object} Balancer
 * @property {Host[]} hosts
 * @property {Host | null} lastChosen
 * @property {() => number} random like Math.random
 */

export const samplePeriodMs = 100;

/** We measure the wait for the next request in thousandths, which keeps the arithmetic exact. */
const unitsPerInterval = 1000;

export class Host {
  /** The number of requests that it holds, including the one that it is working on. */
  load = 0;
  /** The time that it has spent on its current request. */
  workedMs = 0;
  receivedCount = 0;
  /** Only the weighted algorithm uses this and the weight. */
  credit = 0;

  /**
   * @param {'A' | 'B' | 'C'} name
   * @param {number} weight
   */
  constructor(name, weight) {
    this.name = name;
    this.weight = weight;
  }
}

/**
 * Returns the first of the hosts that have the lowest load.
 * @param {Host[]} hosts
 */
function leastLoaded(hosts) {
  return hosts.reduce((best, host) => (host.load < best.load ? host : best));
}

/**
 * Returns all hosts, starting after the one that was chosen last.
 * @param {Balancer} balancer
 */
function inTurn({ hosts, lastChosen }) {
  const first = lastChosen ? hosts.indexOf(lastChosen) + 1 : 0;
  return [...hosts.slice(first), ...hosts.slice(0, first)];
}

/**
 * As in nginx, each host earns its weight in credit, and the richest one pays for the request.
 * @param {Balancer} balancer
 */
export function smoothWeightedRoundRobin({ hosts }) {
  let totalWeight = 0;
  for (const host of hosts) {
    host.credit += host.weight;
    totalWeight += host.weight;
  }

  const chosen = hosts.reduce((best, host) => (host.credit > best.credit ? host : best));
  chosen.credit -= totalWeight;
  return chosen;
}

/**
 * Picks two different hosts at random, and returns the one with the lower load.
 * @param {Balancer} balancer
 */
export function twoChoices({ hosts, random }) {
  /** @param {Host[]} candidates */
  const pickFrom = (candidates) => candidates[Math.floor(random() * candidates.length)];

  const first = pickFrom(hosts);
  const second = pickFrom(hosts.filter((host) => host !== first));
  return leastLoaded([first, second]);
}

/** @type {Record<string, (balancer: Balancer) => Host>} */
export const algorithms = {
  'round robin': (balancer) => inTurn(balancer)[0],
  'weighted 3:3:1': smoothWeightedRoundRobin,
  'least connections': (balancer) => leastLoaded(inTurn(balancer)),
  'two choices': twoChoices,
};

export class Shop {
  now = 0;
  hosts = [new Host('A', 3), new Host('B', 3), new Host('C', 1)];

  /** @type {Host | null} */
  lastChosen = null;

  /** @type {number[]} the highest latency that awaited a new request, in each sample period */
  worstLatencies = [];

  #worstLatencyInPeriod = 0;
  #unitsUntilArrival = 0;
  #targetTime = 0;

  /**
   * @param {Settings} settings
   * @param {() => number} random
   */
  constructor(settings, random) {
    this.settings = settings;
    this.random = random;
  }

  /** The wait for the next request, as a fraction of the interval between two. */
  get waitForNextRequest() {
    return this.#unitsUntilArrival / unitsPerInterval;
  }

  /**
   * Lets time pass.
   * @param {number} ms may include a fraction, which carries over to the next call
   */
  advance(ms) {
    this.#targetTime += ms;
    while (this.now < this.#targetTime) this.#step();
  }

  #step() {
    for (const host of this.hosts) this.#work(host);

    if (this.#unitsUntilArrival <= 0) {
      this.#unitsUntilArrival += unitsPerInterval;
      this.#routeRequest();
    }
    this.#unitsUntilArrival -= this.settings.rate;

    this.now += 1;
    if (this.now % samplePeriodMs === 0) {
      this.worstLatencies.push(this.#worstLatencyInPeriod);
      this.#worstLatencyInPeriod = 0;
    }
  }

  /** @param {Host} host */
  #work(host) {
    if (host.load === 0) return;

    host.workedMs += 1;
    if (host.workedMs >= this.settings[host.name]) {
      host.workedMs = 0;
      host.load -= 1;
    }
  }

  #routeRequest() {
    const chooseHost = algorithms[this.settings.algorithm];
    const host = chooseHost(this);
    this.lastChosen = host;
    host.load += 1;
    host.receivedCount += 1;

    const latency = host.load * this.settings[host.name] - host.workedMs;
    this.#worstLatencyInPeriod = Math.max(this.#worstLatencyInPeriod, latency);
  }
}
