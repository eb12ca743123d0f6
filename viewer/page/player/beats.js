// The player's clock. Real delays range from microseconds to hours, so it counts *beats* instead.
// A message takes at least one beat to arrive, and events keep their order.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Stop} from './stops.js' */
import { isFault } from '../run/events.js';
import { clamp, interpolate } from '../util/geometry.js';
import { lastAtMost } from '../util/lists.js';

/** How many beats each thing takes. */
export const durations = {
  flight: 1,
  /** Gives the reader time to watch the ring of an important timer run out. */
  witnessedTimeout: 1.5,
  /** Precedes a timer, an input or a fault. */
  pause: 0.5,
  /** Keeps simultaneous events in order. */
  event: 0.001,
  /**
   * Follows a stop's last event. At just over half a flight, the handler's messages are midway at
   * the stop, and those that were lost on departure have already turned into crosses.
   */
  departure: 0.51,
};

export class Beats {
  /** @type {number[]} by the index of the event */
  #ofEvents = [];
  /** @type {Map<number, number>} by the index of the stop's last event */
  #ofStops = new Map();
  /** When the latest output that is drawn as a message arrives. */
  #outputArrival = 0;
  #run;
  #farEnds;

  /**
   * @param {Run} run
   * @param {Stop[]} stops
   * @param {Map<RunEvent, number>} farEnds the events that are drawn as messages although the run
   *   has only one of their ends (far_ends.js)
   */
  constructor(run, stops, farEnds) {
    this.#run = run;
    this.#farEnds = farEnds;
    const lastEvents = new Set(stops.map(({ last }) => last));

    let beat = 0;
    for (const event of run.events) {
      beat = this.#earliestBeat(event, beat) + durations.event;
      this.#ofEvents.push(beat);
      if (event.kind === 'emit' && farEnds.has(event)) {
        this.#outputArrival = beat + durations.flight;
      }

      if (lastEvents.has(event.index)) {
        beat += durations.departure;
        this.#ofStops.set(event.index, beat);
      }
    }
  }

  get ofLastEvent() {
    return this.#ofEvents.at(-1) ?? 0;
  }

  /**
   * Returns the beat at which an event happens.
   * @param {RunEvent} event
   */
  of(event) {
    return this.#ofEvents[event.index];
  }

  /**
   * Returns the beat at which the player pauses for a stop.
   * @param {Pick<Stop, 'last'>} stop
   */
  ofStop({ last }) {
    return this.#ofStops.get(last) ?? this.#ofEvents[last] ?? 0;
  }

  /**
   * Returns the index of the last event that has happened at this beat, or -1.
   * @param {number} beat
   */
  lastEventAt(beat) {
    return lastAtMost(this.#ofEvents, beat);
  }

  /**
   * Returns the run's time. It passes evenly between two events, but stands still until a stop
   * has been reached.
   * @param {number} beat
   */
  timeAt(beat) {
    const last = this.lastEventAt(beat);
    const event = this.#run.events[last];
    const next = this.#run.events.at(last + 1);
    if (!event || !next) return event?.at ?? 0;

    const begin = this.ofStop({ last });
    const share = (beat - begin) / (this.of(next) - begin);
    return interpolate(event.at, next.at, clamp(share, 0, 1));
  }

  /**
   * Returns when an event can happen, given what the reader has to see before it.
   * @param {RunEvent} event
   * @param {number} now the beat of the previous event or stop
   */
  #earliestBeat(event, now) {
    const { kind } = event;
    const message = this.#run.messageOf.get(event);

    if (message?.arrivals.includes(event)) {
      return Math.max(now, this.of(message.send) + durations.flight);
    }
    if (kind === 'deliver') return now + durations.flight;
    if (kind === 'input' && this.#farEnds.has(event)) {
      return Math.max(now, this.#outputArrival) + durations.flight;
    }
    if (kind === 'fire' && this.#run.witnesses.includes(event)) {
      return now + durations.witnessedTimeout;
    }

    const isSpontaneous = kind === 'fire' || kind === 'input' || isFault(event);
    const continuesBatch = this.#run.events[event.index - 1]?.kind === kind;
    return isSpontaneous && !continuesBatch ? now + durations.pause : now;
  }
}
