// A server that the reader can overload, and then rescue with a better queue.
const settings = {policy: 'unbounded', rate: 60, attempts: 1};
let server;

function restart() {
  server = new Server(settings, Math.random);
  server.advance(5000);
}

const styleOf = request => server.isExpired(request) ? 'hollow red' : 'blue';

// The oldest requests are on the right. In a long queue, each dot stands for several.
function drawQueue() {
  const {queue} = server, perDot = Math.max(1, Math.ceil(queue.length / 150));
  const shown = queue.filter((_, i) => i % perDot === 0);
  return [
    text(2, 10, `queue: ${queue.length}${perDot > 1 ? ` (${perDot} per dot)` : ''}`, 'start'), text(286, 10, 'oldest', 'end'),
    box(2, 22, 284, 74, 'hollow grid'),
    shown.map((request, i) => disk(276 - 11 * Math.floor(i / 6), 31 + 11 * (i % 6), 4, styleOf(request))),
    disk(8, 110, 4, 'blue'), text(18, 110, 'customer is waiting', 'start'),
    disk(168, 110, 4, 'hollow red'), text(178, 110, 'has timed out', 'start'),
  ];
}

function draw() {
  const {running} = server, seconds = server.seconds.slice(-30), {offered, served, late, rejected} = seconds.at(-1);
  return {
    shapes: [
      drawQueue(), text(328, 10, 'worker'), box(300, 22, 56, 74, 'hollow'),
      running ? disk(328, 59, 8, styleOf(running)) : text(328, 59, 'idle'),
      text(198, 144, 'requests per second, over the last 30 s'),
      chart(164, 200, {'orange dashed': seconds.map(second => second.offered), green: seconds.map(second => second.served)}),
      line([[44, 262], [66, 262]], 'orange dashed'), text(72, 262, 'offered, with retries', 'start'),
      line([[230, 262], [252, 262]], 'green'), text(258, 262, 'goodput', 'start'),
    ],
    summary: `In second ${server.seconds.length}, ${offered} requests arrived. The server finished ${served} in time and ` +
             `${late} too late, and rejected ${rejected}.${server.now < server.spikeEnd ? ' A spike is under way.' : ''}`,
  };
}

restart();
const panel = new Panel({
  title: 'The queue and goodput of a server', height: 274, settings, draw,
  controls: [
    choices('radio', 'policy', 'Queue', Object.keys(policies)),
    slider('rate', 'Customers per second', 20, 300, 10),
    slider('attempts', 'Attempts per customer', 1, 3, 1),
  ],
});
panel.addClock({speed: 1, skip: {label: 'Skip 5 s', ms: 5000}, advance: ms => server.advance(ms)});
panel.addButton('Spike', () => {
  server.spike();
  if (!panel.isPlaying) server.advance(1000);
});
panel.addButton('Restart', restart);
