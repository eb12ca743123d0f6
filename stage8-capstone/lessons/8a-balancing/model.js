// The ticket shop behind this lesson's experiment, in steps of one millisecond. Requests arrive at regular intervals,
// and each host works on one at a time.

// Each algorithm returns a host. Only "weighted" uses the weights.
const algorithms = {
  'round robin': ({hosts, last}) => hosts[(hosts.indexOf(last) + 1) % hosts.length],
  'weighted 3:3:1'({hosts}) {
    for (const host of hosts) host.credit += host.weight;
    const chosen = hosts.reduce((best, host) => host.credit > best.credit ? host : best);
    for (const host of hosts) chosen.credit -= host.weight;
    return chosen;
  },
  'least connections'({hosts, last}) {
    const first = hosts.indexOf(last) + 1;
    return [...hosts.slice(first), ...hosts.slice(0, first)].reduce(lessLoaded);
  },
  'two choices'({hosts, random}) {
    const sample = list => list[Math.floor(random() * list.length)], one = sample(hosts);
    return lessLoaded(one, sample(hosts.filter(host => host !== one)));
  },
};
const lessLoaded = (one, other) => other.queue.length < one.queue.length ? other : one;

class Shop {
  // A queue holds the arrival times of a host's requests, on the first of which the host has `worked` for some time.
  hosts = Object.entries({A: 3, B: 3, C: 1}).map(([name, weight]) => ({name, weight, credit: 0, queue: [], worked: 0, received: 0}));
  last = null;      // the host that was chosen most recently
  untilNext = 0;    // the wait for the next request, in thousandths of the interval between two
  worst = [];       // the highest latency that awaits the requests arriving in each 100 ms
  now = 0;
  #end = 0;
  #latencies = [];

  // The settings can change at any time: {algorithm, rate} and the milliseconds that {A, B, C} need for a request.
  constructor(settings, random) {
    Object.assign(this, {settings, random});
  }

  advance(ms) {
    for (this.#end += ms; this.now < this.#end; ++this.now) {
      for (const host of this.hosts) this.#work(host);
      if (this.untilNext <= 0) this.#arrive();
      this.untilNext -= this.settings.rate;
      if (this.now % 100 === 99) this.worst.push(Math.max(0, ...this.#latencies.splice(0)));
    }
  }

  #work(host) {
    if (!host.queue.length || ++host.worked < this.settings[host.name]) return;
    host.worked = 0;
    host.queue.shift();
  }

  #arrive() {
    this.untilNext += 1000;
    this.last = algorithms[this.settings.algorithm](this);
    this.last.queue.push(this.now);
    ++this.last.received;
    this.#latencies.push(this.last.queue.length * this.settings[this.last.name] - this.last.worked);
  }
}
