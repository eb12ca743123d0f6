// The lesson's space-time diagram, in which the reader drags the ends of the messages.
const settings = {clock: 'Lamport', ...lessonSlots};
const names = Object.keys(events), slotWidth = 50, lastSlot = 6;

const rowOf = process => 52 + 68 * processes.indexOf(process);
const pointOf = name => [4 + slotWidth * timeOf(settings, name), rowOf(events[name].process)];
const timestampText = timestamp => Array.isArray(timestamp) ? `(${timestamp.join(', ')})` : String(timestamp);

// How far below its event a timestamp goes, to stay clear of the arrows and of the process's other timestamp.
const labelOffsets = {a: -24, b: 24, c: 24, d: -24, e: 40, f: -40};

function drawEvent(name, timestamp) {
  const [x, y] = pointOf(name), isInPast = happenedBefore(settings, name, 'd');
  return [
    disk(x, y, 12, isInPast ? 'blue' : 'hollow'), text(x, y - 1, name, isInPast ? 'inverse' : ''),
    text(x, y + labelOffsets[name], timestampText(timestamp), 'bold halo orange'),
  ];
}

function relationOf(one, other) {
  if (happenedBefore(settings, one, other)) return `${one} happened before ${other}`;
  if (happenedBefore(settings, other, one)) return `${other} happened before ${one}`;
  return `${one} and ${other} are concurrent`;
}

function draw(changed) {
  keepCausal(settings, changed);
  const timestamps = timestampsOf(settings, clocks[settings.clock]);
  return {
    shapes: [
      processes.map(process => [text(2, rowOf(process), process, 'start'), line([[38, rowOf(process)], [358, rowOf(process)]], 'grid')]),
      names.filter(name => events[name].send).map(name => arrow(pointOf(events[name].send), pointOf(name), 13, 'gray')),
      names.map(name => drawEvent(name, timestamps[name])),
      disk(10, 252, 7, 'blue'), text(22, 252, 'happened before d', 'start'), text(358, 252, 'time →', 'end'),
    ],
    summary: `Here, ${relationOf('c', 'd')}. The timestamps are ${names.map(name => `${name}\u00a0=\u00a0${timestampText(timestamps[name])}`).join(', ')}.`,
  };
}

// A send leaves room for its receive, and vice versa.
function sliderOf(name) {
  const {process, send} = events[name];
  return send ? slider(name, `${process} receives (${name}) at`, 2, lastSlot, 1) : slider(name, `${process} sends (${name}) at`, 1, lastSlot - 1, 1);
}

const panel = new Panel({
  title: 'Three processes, their messages and their timestamps', height: 264, settings, draw,
  controls: [choices('radio', 'clock', 'Clock', Object.keys(clocks)), ...names.map(sliderOf)],
});
panel.onDrag((x, y) => {
  const distanceTo = name => Math.hypot(x - pointOf(name)[0], y - pointOf(name)[1]);
  const nearest = names.reduce((best, name) => distanceTo(name) < distanceTo(best) ? name : best);
  const slot = settings[nearest];
  return distance => panel.set(nearest, slot + Math.round(distance / slotWidth));
});
