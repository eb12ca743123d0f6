// A complete run, with the relations between its events.

/** @import {RunEvent} from './events.js' */
/** @import {Operation} from './operations.js' */
/** @import {NodeInterval, RecordedTimer, Role, RunData} from './recording.js' */
/** @import {Trace} from './trace.js' */
import { present, unique } from '../util/lists.js';
import { EventLog } from './event_log.js';
import { exactState, isClientEvent } from './events.js';
import { startOfStall } from './failure.js';
import { joinMessages } from './messages.js';
import { readOperations } from './operations.js';
import { joinWrites } from './writes.js';

/**
 * A node or a client. Vector clocks have an entry for each lane.
 * @typedef {{id: number, isClient: boolean}} Lane
 */

export class Run {
  /**
   * @param {Trace} trace
   * @param {RunData} data
   */
  constructor({ head, events }, data) {
    this.head = head;
    this.events = events;
    this.exports = data.exports;
    this.clocks = data.clocks;

    /** In a tour, the captions belong to the witnesses. Other runs have no captions. */
    this.captions = data.marks.tour;

    this.operations = readOperations(data.exports.history?.text ?? '', events, data.marks);
    this.operationOf = operationsByEvent(this.operations);

    /** @param {number} number counts from 1 */
    const eventWithNumber = (number) => events[number - 1];
    const decisive = startOfStall(head, events, this.operations) ?? eventWithNumber(data.decisive);

    /** The events that show a violation, or that a tour's captions are about. */
    this.witnesses = unique(present([...head.witnesses.map(eventWithNumber), decisive]));
    /** @type {RunEvent | undefined} the event that decides a failed run, or else the last one */
    this.failure = decisive ?? events.at(-1);
    /** @type {RunEvent | undefined} the input of the request that the test has waited for */
    this.overdueInput = undefined;
    this.internalEvents = new Set(data.internal.map(eventWithNumber));

    /** @type {Lane[]} */
    this.lanes = [
      ...head.nodes.map((id) => ({ id, isClient: false })),
      ...head.clients.map((id) => ({ id, isClient: true })),
    ];

    this.outages = data.outages.map(withIndexes);
    this.roles = data.roles.map(withIndexes);
    this.timers = data.timers.map(timerSpanOf);

    this.messageOf = joinMessages(events);
    this.messages = unique([...this.messageOf.values()]);

    this.log = new EventLog(head.nodes, joinWrites(events));
    for (const event of events) this.log.append(event);
  }

  get isTour() {
    return this.captions.length > 0;
  }

  /** A game measures time in moves, and its opening moves happen at times below 1. */
  get isGame() {
    return this.head.world === 'game';
  }

  /** Each call with the input that it causes, and each output with the result that it causes. */
  get clientLinks() {
    return this.events.flatMap((to) => {
      const from = to.cause;
      return from && isClientEvent(from) !== isClientEvent(to) ? [{ from, to }] : [];
    });
  }

  /**
   * Attributes a stall to one request. The decisive event is then its end, or else its input.
   * @param {{input: RunEvent, end: RunEvent | undefined}} request may have copies of the events
   */
  blame({ input, end }) {
    this.overdueInput = this.events[input.index];
    this.failure = this.events[(end ?? input).index];
    this.witnesses = [this.failure];
  }

  /**
   * Returns the position of the event's node or client in `lanes`, or -1.
   * @param {RunEvent} event
   */
  laneOf(event) {
    const isClient = isClientEvent(event);
    return this.lanes.findIndex((lane) => lane.id === event.node && lane.isClient === isClient);
  }

  /**
   * Returns the node's position in `lanes`, or -1.
   * @param {number} node
   */
  laneOfNode(node) {
    return this.head.nodes.indexOf(node);
  }

  /**
   * Whether the event happens at a node, rather than at a client or in the network.
   * @param {RunEvent} event
   */
  isAtNode(event) {
    return !isClientEvent(event) && this.head.nodes.includes(event.node);
  }

  /**
   * Returns the node's outage after the event at `index`, if it is down or paused then.
   * @param {number} node
   * @param {number} index
   */
  outageAt(node, index) {
    return this.outages.find((outage) => covers(outage, node, index));
  }

  /**
   * Whether the node is down after the event at `index`.
   * @param {number} node
   * @param {number} index
   */
  isDown(node, index) {
    return this.outageAt(node, index)?.is_down ?? false;
  }

  /**
   * Returns the node's role after the event at `index`, if it has one.
   * @param {number} node
   * @param {number} index
   * @returns {Role | undefined}
   */
  roleAt(node, index) {
    return this.roles.find((role) => covers(role, node, index));
  }

  /**
   * Returns the node's latest state as of the event at `index`, the state before that, and the
   * event that reported the latest one.
   * @param {number} node
   * @param {number} index
   */
  stateAt(node, index) {
    const reports = this.log.stateReports(node, index);
    const since = reports.at(-1);
    return { now: exactState(since), before: exactState(reports.at(-2)), since };
  }
}

/**
 * Maps both the call and the result of each operation to it.
 * @param {Operation[]} operations
 */
function operationsByEvent(operations) {
  /** @type {Map<RunEvent, Operation>} */
  const byEvent = new Map();
  for (const operation of operations) {
    byEvent.set(operation.call, operation);
    if (operation.result) byEvent.set(operation.result, operation);
  }
  return byEvent;
}

/**
 * Converts a timer's durations into points in time.
 * @param {RecordedTimer} timer
 */
function timerSpanOf({ node, name, set, lasts, delay }) {
  return { node, name, set, end: set + lasts, due: set + delay };
}

/**
 * Converts the ends of an interval from event numbers to indexes.
 * @template {NodeInterval} Interval
 * @param {Interval} interval
 */
function withIndexes(interval) {
  return { ...interval, from: interval.from - 1, to: interval.to - 1 };
}

/**
 * @param {NodeInterval} interval
 * @param {number} node
 * @param {number} index
 */
function covers(interval, node, index) {
  return interval.node === node && interval.from <= index && index < interval.to;
}
