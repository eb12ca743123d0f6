// What a topic gets to see: a run up to some event, from the point of view of one node.
//
// Students choose their own messages, so a type may have our name but other fields. To keep a topic
// from showing "undefined" in that case, reading a field that a content lacks throws an error, and
// the viewer then does without whatever the topic was about to say.

/** @import {Display} from '../display.js' */
/** @import {EventLog} from '../run/event_log.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {WriteFate} from '../run/writes.js' */
/** @import {AnyId} from '../text/names.js' */
import { membersAfter, noNode } from '../run/events.js';

export class Moment {
  #log;
  #display;

  /**
   * @param {EventLog} log
   * @param {Display} display
   * @param {number} last the index of the last event that has happened
   * @param {number | string} party a node, an outsider of a tour, or 0 for the whole system
   */
  constructor(log, display, last, party) {
    this.#log = log;
    this.#display = display;

    this.last = last;
    this.id = typeof party === 'number' ? party : noNode;
    this.noun = typeof party === 'number' ? display.names.noun(party) : party;
    this.nodes = log.nodes;
    this.names = display.names;
    this.cited = display.cited;
  }

  /**
   * The node's latest view, or undefined. A node that is down keeps the last one that it had.
   * @returns {any}
   */
  get view() {
    return this.#log.stateReports(this.id, this.last).at(-1)?.state;
  }

  /**
   * All views that the node has had so far, with the oldest first.
   * @returns {any[]}
   */
  get views() {
    return this.#log.stateReports(this.id, this.last).map(({ state }) => state);
  }

  /**
   * The variables that the node's serialize() lists, or null if the run doesn't have them.
   * @returns {any}
   */
  get members() {
    const members = membersAfter(this.#log.stateReports(this.id, this.last));
    return members ? JSON.parse(members) : null;
  }

  get isDown() {
    return this.#log.isDown(this.id, this.last);
  }

  /** The end of the run, from the same point of view. A tour may look ahead. */
  get whole() {
    return new Moment(this.#log, this.#display, this.#log.events.length - 1, this.id);
  }

  /** The last event that has happened. */
  get event() {
    return withStrictContent(this.#log.events[this.last]);
  }

  /**
   * Returns the events so far that match any of the patterns, in order.
   * @param {...string} patterns each a kind ("crash"), or a kind and a name ("send Reply")
   */
  all(...patterns) {
    return this.#log.find(patterns, this.last).map(withStrictContent);
  }

  /**
   * Like all(), but only for the events at this node.
   * @param {...string} patterns
   */
  own(...patterns) {
    const events = this.#log.find(patterns, this.last);
    return events.filter(({ node }) => node === this.id).map(withStrictContent);
  }

  /**
   * Returns the same moment from the point of view of another node.
   * @param {number} id
   */
  of(id) {
    return new Moment(this.#log, this.#display, this.last, id);
  }

  /** Returns the same moment from the point of view of each node. */
  ofEachNode() {
    return this.nodes.map((id) => this.of(id));
  }

  /**
   * Returns the moment right after an earlier event, from the point of view of that event's node.
   * @param {RunEvent} event
   */
  after({ index, node }) {
    return new Moment(this.#log, this.#display, index, node);
  }

  /**
   * Returns what has become of a write so far.
   * @param {RunEvent} persist
   * @returns {WriteFate}
   */
  fateOf({ index }) {
    const write = this.#log.writes.get(this.#log.events[index]);
    if (!write) return 'durable';
    return write.end && write.end.index <= this.last ? write.fate : 'in flight';
  }

  /**
   * Returns a node's short name, such as "S21".
   * @param {AnyId} id
   */
  tag(id) {
    return this.names.tag(id);
  }

  /**
   * Returns the abbreviation that a command has in the boxes of a log.
   * @param {string} command
   */
  boxLabel(command) {
    return this.#display.boxLabels.of(command);
  }
}

/**
 * Returns what `read` returns, or undefined if it needs a field that doesn't exist.
 * @template T
 * @param {() => T} read
 */
export function unlessFieldsDiffer(read) {
  try {
    return read();
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/**
 * Wraps a value so that reading a missing field, at any depth, throws a TypeError.
 * @param {any} value
 * @returns {any}
 */
export function strictly(value) {
  if (typeof value !== 'object' || value === null) return value;

  return new Proxy(value, {
    get(target, key) {
      if (typeof key === 'string' && !(key in target)) throw new TypeError(`there is no ${key}`);
      return strictly(target[key]);
    },
  });
}

/**
 * @param {RunEvent} event
 * @returns {RunEvent}
 */
function withStrictContent(event) {
  return { ...event, content: strictly(event.content ?? {}) };
}
