// A list of events that can be searched quickly. A game appends to its log and takes events back,
// whereas the log of a recorded run never changes.

/** @import {RunEvent} from './events.js' */
/** @import {Write} from './writes.js' */
import { addToList, lastAtMost } from '../util/lists.js';

export class EventLog {
  /** @type {RunEvent[]} */
  events = [];
  /** @type {Map<string, RunEvent[]>} the events that match each of the keys in keysOf() */
  #index = new Map();

  /**
   * @param {number[]} nodes
   * @param {Map<RunEvent, Write>} writes may omit the writes that are durable at once
   */
  constructor(nodes, writes = new Map()) {
    this.nodes = nodes;
    this.writes = writes;
  }

  /** @param {RunEvent} event */
  append(event) {
    this.events.push(event);
    for (const key of keysOf(event)) addToList(this.#index, key, event);
  }

  /**
   * Removes all but the first `length` events.
   * @param {number} length
   */
  truncate(length) {
    for (const event of this.events.splice(length)) {
      for (const key of keysOf(event)) this.#index.get(key)?.pop();
    }
  }

  /**
   * Returns the events up to index `last` that match any of the patterns, in order.
   * @param {string[]} patterns each a kind ("crash"), or a kind and a name ("send Reply")
   * @param {number} last
   */
  find(patterns, last) {
    const matches = patterns.flatMap((pattern) => this.#upTo(pattern, last));
    return matches.sort((one, other) => one.index - other.index);
  }

  /**
   * Returns the events up to index `last` that report the node's state, in order.
   * @param {number} node
   * @param {number} last
   */
  stateReports(node, last) {
    return this.#upTo(stateKey(node), last);
  }

  /**
   * Whether the node is down after the event at index `last`.
   * @param {number} node
   * @param {number} last
   */
  isDown(node, last) {
    const changes = this.find(['crash', 'fail', 'restart'], last);
    const latest = changes.findLast((event) => event.node === node);
    return latest !== undefined && latest.kind !== 'restart';
  }

  /**
   * Whether a crash has destroyed the last state that the node has reported up to index `last`.
   * @param {number} node
   * @param {number} last
   */
  hasLostState(node, last) {
    const crash = this.find(['crash', 'fail'], last).findLast((event) => event.node === node);
    const report = this.stateReports(node, last).at(-1);
    return crash !== undefined && report !== undefined && report.index < crash.index;
  }

  /**
   * @param {string} key
   * @param {number} last
   */
  #upTo(key, last) {
    const events = this.#index.get(key) ?? [];
    const count = lastAtMost(events, last, (event) => event.index) + 1;
    return events.slice(0, count);
  }
}

/**
 * Returns the keys under which the index lists an event.
 * @param {RunEvent} event
 */
function keysOf({ kind, name, node, state }) {
  const keys = [kind, `${kind} ${name}`];
  return state === undefined ? keys : [...keys, stateKey(node)];
}

/** @param {number} node */
function stateKey(node) {
  return `state of ${node}`;
}
