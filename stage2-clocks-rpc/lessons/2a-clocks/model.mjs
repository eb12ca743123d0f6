// The chat behind this lesson's experiment: three messages, whose six events the reader can move
// in time.

/**
 * @typedef {'a' | 'b' | 'c' | 'd' | 'e' | 'f'} EventName
 *
 * @typedef {Record<EventName, number>} Slots the numbered slot of time in which each event happens
 *
 * @typedef {object} ChatEvent
 * @property {string} process
 * @property {number} delay Half a slot for one of each process's two events, so that they never
 *   coincide.
 * @property {EventName} [send] for a receive, the event that sent its message
 */

/**
 * @template Timestamp
 * @typedef {object} LogicalClock
 * @property {Timestamp} zero stands in for a timestamp that doesn't exist
 * @property {(previous: Timestamp, received: Timestamp, process: string) => Timestamp} tick
 *   computes an event's timestamp from that of the process's previous event and that of the message
 */

export const processes = ['Ann', 'Bob', 'Cem'];

/** @type {Record<EventName, ChatEvent>} */
export const events = {
  a: { process: 'Ann', delay: 0 },
  b: { process: 'Bob', delay: 0, send: 'a' },
  c: { process: 'Cem', delay: 0 },
  d: { process: 'Bob', delay: 0.5 },
  e: { process: 'Cem', delay: 0.5, send: 'd' },
  f: { process: 'Ann', delay: 0.5, send: 'c' },
};

export const eventNames = /** @type {EventName[]} */ (Object.keys(events));

/** @type {Slots} */
export const lessonSlots = { a: 1, b: 2, c: 1, d: 3, e: 5, f: 4 };

/** @type {LogicalClock<number>} */
export const lamportClock = {
  zero: 0,
  tick: (previous, received) => Math.max(previous, received) + 1,
};

/** @type {LogicalClock<number[]>} */
export const vectorClock = {
  zero: processes.map(() => 0),
  tick(previous, received, process) {
    const merged = previous.map((count, index) => Math.max(count, received[index]));
    merged[processes.indexOf(process)] += 1;
    return merged;
  },
};

/**
 * Returns when an event happens, measured in slots.
 * @param {Slots} slots
 * @param {EventName} name
 */
export function timeOf(slots, name) {
  return slots[name] + events[name].delay;
}

/**
 * After an event has moved, pushes the other end of its message as far as necessary for the message
 * to arrive after it is sent.
 * @param {Slots} slots
 * @param {string} moved
 */
export function keepCausal(slots, moved) {
  for (const receive of eventNames) {
    const { send } = events[receive];
    if (!send) continue;

    if (moved === send) slots[receive] = Math.max(slots[receive], slots[send] + 1);
    if (moved === receive) slots[send] = Math.min(slots[send], slots[receive] - 1);
  }
}

/**
 * Returns the timestamps by the names of their events.
 * @template Timestamp
 * @param {Slots} slots
 * @param {LogicalClock<Timestamp>} clock
 */
export function timestampsOf(slots, clock) {
  const inOrderOfTime = [...eventNames].sort((a, b) => timeOf(slots, a) - timeOf(slots, b));

  /** @type {Record<string, Timestamp>} */
  const timestamps = {};
  /** @type {Map<string, Timestamp>} */
  const latestByProcess = new Map();

  for (const name of inOrderOfTime) {
    const { process, send } = events[name];
    const previous = latestByProcess.get(process) ?? clock.zero;
    const received = send ? timestamps[send] : clock.zero;

    timestamps[name] = clock.tick(previous, received, process);
    latestByProcess.set(process, timestamps[name]);
  }
  return timestamps;
}

/**
 * Whether there is a causal chain from the first event to the second.
 * @param {Slots} slots
 * @param {EventName} first
 * @param {EventName} second
 */
export function happenedBefore(slots, first, second) {
  if (first === second) return false;

  const vectors = timestampsOf(slots, vectorClock);
  return vectors[first].every((count, index) => count <= vectors[second][index]);
}
