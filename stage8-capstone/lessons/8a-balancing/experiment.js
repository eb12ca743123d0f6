// The ticket shop in slow motion. The reader chooses the algorithm, the load and the speed of each host.
const settings = {algorithm: 'round robin', rate: 100, A: 20, B: 20, C: 60};
let shop;

function restart() {
  shop = new Shop(settings, Math.random);
  shop.advance(200);
}

// Requests wait to the left of their host, and the one that it is working on shrinks.
function drawHost(host, row) {
  const y = 42 + 50 * row, waiting = host.queue.slice(1), remaining = Math.max(0, 1 - host.worked / settings[host.name]);
  return [
    line([[114, 92], [146, y], [268, y]], host === shop.last ? 'blue' : 'grid'),
    waiting.slice(0, 9).map((_, i) => disk(258 - 13 * i, y, 5.5, 'orange')),
    waiting.length ? text(262, y - 16, `${waiting.length} waiting`, 'end') : [],
    box(268, y - 19, 52, 38, 'hollow'), text(309, y, host.name),
    host.queue.length ? disk(286, y, 13 * Math.sqrt(remaining), 'blue') : [],
    text(358, y, host.received, 'end'),
  ];
}

function draw() {
  const capacity = Math.round(shop.hosts.reduce((sum, host) => sum + 1000 / settings[host.name], 0));
  const loads = shop.hosts.map(host => `${host.queue.length} at ${host.name}`).join(', ');
  return {
    shapes: [
      [0, 1, 2].map(i => disk(52 - 22 * (i + shop.untilNext / 1000), 92, 5.5, 'blue')),
      shop.hosts.map(drawHost), box(46, 73, 68, 38, 'hollow'), text(80, 92, 'balancer'),
      text(2, 10, `${(shop.now / 1000).toFixed(2)} s`, 'start'), text(358, 10, 'received', 'end'),
      text(198, 182, 'worst latency of new requests, in ms'), chart(200, 200, {orange: shop.worst}),
    ],
    summary: `In progress: ${loads}. The slowest of the new requests will take ${shop.worst.at(-1)} ms. ` +
             `Together, the hosts can serve ${capacity} requests per second.`,
  };
}

restart();
const panel = new Panel({
  title: 'A balancer and the queues of three hosts', height: 290, settings, draw,
  controls: [
    choices('radio', 'algorithm', 'Algorithm', Object.keys(algorithms)),
    slider('rate', 'Requests per second', 20, 200, 10),
    ...shop.hosts.map(({name}) => slider(name, `${name}’s ms per request`, 10, 90, 5)),
  ],
});
panel.addClock({speed: 1 / 8, skip: {label: 'Skip 1 s', ms: 1000}, advance: ms => shop.advance(ms)});
panel.addButton('Restart', restart);
