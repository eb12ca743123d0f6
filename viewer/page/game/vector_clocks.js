// Computes the vector clocks of a match's events. A recorded run gets its clocks from C++.

/** @import {RunEvent} from '../run/events.js' */

export class VectorClocks {
  /** @type {number[][]} by the index of the event */
  ofEvents = [];

  /** @type {Map<number, number[]>} by the id of the node */
  #latest = new Map();
  #nodes;

  /** @param {number[]} nodes their ids, in the order of a clock's entries */
  constructor(nodes) {
    this.#nodes = nodes;
  }

  /**
   * Assigns a clock to the next event. Events that no node observes, such as the loss of a message,
   * get a clock of zeros.
   * @param {RunEvent} event
   * @param {RunEvent} [send] the send of the message that the event is about
   */
  add(event, send) {
    const zeros = this.#nodes.map(() => 0);
    const isInNetwork = event.kind === 'lose' || event.kind === 'duplicate';
    if (isInNetwork || !this.#nodes.includes(event.node)) {
      this.ofEvents.push(zeros);
      return;
    }

    const own = this.#latest.get(event.node) ?? zeros;
    const received = send ? this.ofEvents[send.index] : zeros;
    const clock = this.#nodes.map((id, entry) =>
      id === event.node ? own[entry] + 1 : Math.max(own[entry], received[entry]),
    );

    this.#latest.set(event.node, clock);
    this.ofEvents.push(clock);
  }
}
