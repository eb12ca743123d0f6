// The chat behind this lesson's experiment: three messages, whose six events the reader can move in time.
const processes = ['Ann', 'Bob', 'Cem'];

// An event happens in a numbered slot of time. So that two events of a process never coincide, one of them is half a
// slot late. A receive names its `send`.
const events = {
  a: {process: 'Ann', delay: 0},
  b: {process: 'Bob', delay: 0, send: 'a'},
  c: {process: 'Cem', delay: 0},
  d: {process: 'Bob', delay: 0.5},
  e: {process: 'Cem', delay: 0.5, send: 'd'},
  f: {process: 'Ann', delay: 0.5, send: 'c'},
};
const lessonSlots = {a: 1, b: 2, c: 1, d: 3, e: 5, f: 4};
const timeOf = (slots, name) => slots[name] + events[name].delay;

// After the event `moved` has changed its slot, pushes the other end of its message so that it arrives after it is sent.
function keepCausal(slots, moved) {
  for (const [receive, {send}] of Object.entries(events)) {
    if (!send) continue;
    if (send === moved) slots[receive] = Math.max(slots[receive], slots[send] + 1);
    if (receive === moved) slots[send] = Math.min(slots[send], slots[receive] - 1);
  }
}

// A clock computes an event's timestamp from the process's previous one and the message's. Either can be `zero`.
const clocks = {
  Lamport: {zero: 0, tick: (previous, received) => Math.max(previous, received) + 1},
  vector: {
    zero: processes.map(() => 0),
    tick: (previous, received, process) => processes.map((each, i) => Math.max(previous[i], received[i]) + Number(each === process)),
  },
};

// Returns the timestamps by the names of their events.
function timestampsOf(slots, {zero, tick}) {
  const timestamps = {}, latest = {};
  for (const name of Object.keys(events).sort((one, other) => timeOf(slots, one) - timeOf(slots, other))) {
    const {process, send} = events[name];
    timestamps[name] = latest[process] = tick(latest[process] ?? zero, timestamps[send] ?? zero, process);
  }
  return timestamps;
}

function happenedBefore(slots, one, other) {
  const vectors = timestampsOf(slots, clocks.vector);
  return one !== other && vectors[one].every((count, i) => count <= vectors[other][i]);
}
