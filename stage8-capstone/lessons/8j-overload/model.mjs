// The server behind this lesson's experiment, simulated in steps of one millisecond. Customers
// arrive independently of one another, and the server has a single worker. A customer who hasn't
// been served after a second tries again or leaves.

/**
 * The reader can change these at any time.
 * @typedef {object} Settings
 * @property {string} policy a key of `policies`
 * @property {number} rate new customers per second
 * @property {number} attempts the most that a customer makes
 *
 * @typedef {object} Attempt
 * @property {number} number 1 for a customer's first attempt
 * @property {number} deadline
 * @property {number} remainingWorkMs
 * @property {boolean} isServed whether it finished before its deadline
 *
 * @typedef {Record<'offered' | 'served' | 'late' | 'rejected', number>} Counts
 */

const msPerSecond = 1000;
const timeoutMs = 1000;
const minWorkMs = 5;
const maxWorkMs = 15;
const spikeRate = 300;
const spikeMs = 2000;

/** @type {Record<string, {limit: number, dropsExpired?: boolean, isLifo?: boolean}>} */
export const policies = {
  unbounded: { limit: Infinity },
  'FIFO with expiry': { limit: Infinity, dropsExpired: true },
  'bounded at 50': { limit: 50 },
  'LIFO with expiry': { limit: Infinity, dropsExpired: true, isLifo: true },
};

/** @returns {Counts} */
function emptyCounts() {
  return { offered: 0, served: 0, late: 0, rejected: 0 };
}

export class Server {
  /** @type {Attempt[]} the waiting requests, oldest first */
  queue = [];

  /** @type {Attempt | undefined} the worker's request */
  running;

  /** @type {Counts[]} what became of the requests in each past second */
  history = [];

  /** @type {Attempt[]} the requests whose deadlines are still ahead, oldest first */
  #unexpired = [];

  #counts = emptyCounts();
  #now = 0;
  #targetTime = 0;
  #nextArrivalTime = 0;
  #spikeEndTime = 0;

  /**
   * @param {Settings} settings
   * @param {() => number} random like Math.random
   */
  constructor(settings, random) {
    this.settings = settings;
    this.random = random;
  }

  get isInSpike() {
    return this.#now < this.#spikeEndTime;
  }

  startSpike() {
    this.#spikeEndTime = this.#now + spikeMs;
  }

  /**
   * Whether the customer has stopped waiting for this attempt.
   * @param {Attempt} request
   */
  isExpired(request) {
    return this.#now >= request.deadline;
  }

  /**
   * Lets time pass.
   * @param {number} ms may include a fraction, which carries over to the next call
   */
  advance(ms) {
    this.#targetTime += ms;
    while (this.#now < this.#targetTime) this.#step();
  }

  #step() {
    this.#admitNewCustomers();
    this.#retryTimedOutRequests();
    this.#work();
    this.#dispatch();

    this.#now += 1;
    if (this.#now % msPerSecond === 0) {
      this.history.push(this.#counts);
      this.#counts = emptyCounts();
    }
  }

  /** Arrivals are a Poisson process, so the gaps between them are exponentially distributed. */
  #admitNewCustomers() {
    const rate = this.isInSpike ? spikeRate : this.settings.rate;
    const meanGapMs = msPerSecond / rate;

    while (this.#nextArrivalTime <= this.#now) {
      this.#offer(1);
      this.#nextArrivalTime += meanGapMs * -Math.log(1 - this.random());
    }
  }

  #retryTimedOutRequests() {
    for (const { isServed, number } of this.#removeExpired(this.#unexpired)) {
      if (!isServed && number < this.settings.attempts) this.#offer(number + 1);
    }
  }

  /** @param {number} number of the customer's attempt */
  #offer(number) {
    const remainingWorkMs = minWorkMs + Math.floor((maxWorkMs - minWorkMs + 1) * this.random());
    const request = { number, deadline: this.#now + timeoutMs, remainingWorkMs, isServed: false };
    this.#unexpired.push(request);
    this.#counts.offered += 1;

    if (this.queue.length < policies[this.settings.policy].limit) {
      this.queue.push(request);
    } else {
      this.#counts.rejected += 1;
    }
  }

  #work() {
    const request = this.running;
    if (!request) return;

    request.remainingWorkMs -= 1;
    if (request.remainingWorkMs > 0) return;

    request.isServed = !this.isExpired(request);
    this.#counts[request.isServed ? 'served' : 'late'] += 1;
    this.running = undefined;
  }

  #dispatch() {
    const { dropsExpired, isLifo } = policies[this.settings.policy];
    if (dropsExpired) this.#counts.rejected += this.#removeExpired(this.queue).length;

    if (!this.running) this.running = isLifo ? this.queue.pop() : this.queue.shift();
  }

  /**
   * Removes the expired requests from a list and returns them.
   * @param {Attempt[]} requests oldest first
   */
  #removeExpired(requests) {
    const firstUnexpired = requests.findIndex((request) => !this.isExpired(request));
    return requests.splice(0, firstUnexpired === -1 ? requests.length : firstUnexpired);
  }
}
