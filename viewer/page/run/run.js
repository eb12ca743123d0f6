// A complete run, with the relations between its events.

/** @import {RunEvent} from './events.js' */
/** @import {Operation} from './operations.js' */
/** @import {NodeInterval, RecordedTimer, Role, RunData} from './recording.js' */
/** @import {Trace} from './trace.js' */
import { present, unique } from '../util/lists.js';
import { EventLog } from './event_log.js';
import { isClientEvent, isFault, isStep, stepOf } from './events.js';
import { joinMessages } from './messages.js';
import { readOperations } from './operations.js';
import { States } from './states.js';
import { joinWrites } from './writes.js';

/**
 * A node or a client. Vector clocks have an entry for each lane.
 * @typedef {{id: number, isClient: boolean}} Lane
 */

/**
 * An event that a failure depends on or, without an event, a fact about the whole run.
 * @typedef {{event: RunEvent | undefined, text: string}} Finding
 */

const maxMainFindings = 12;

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
    this.handlers = (data.handlers ?? []).map((ofNode) => new Map(Object.entries(ofNode)));
    this.debuggerCommand = data.debugger ?? '';
    this.states = new States(events);

    /** In a tour, the captions belong to the witnesses. Other runs have no captions. */
    this.captions = data.marks.tour;

    this.operations = readOperations(data.exports.history?.text ?? '', events, data.marks);
    this.operationOf = operationsByEvent(this.operations);

    /** @param {number} number counts from 1 */
    const eventWithNumber = (number) => events[number - 1];

    /** The events that the test has marked, or that a tour's captions are about. */
    this.witnesses = unique(present(head.witnesses.map(eventWithNumber)));
    /** @type {RunEvent | undefined} the event at which a failed run opens, or else the last one */
    this.failure = eventWithNumber(data.decisive) ?? events.at(-1);

    /** @type {Finding[]} the explanation of a failed run, nearest to the failed check first */
    this.findings = (data.explanation ?? []).map(({ event, text }) => ({
      event: eventWithNumber(event),
      text,
    }));
    /** The findings that the page lists at first, and at which the player stops. */
    this.mainFindings = this.findings.slice(0, maxMainFindings);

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
   * Returns the finding about the event's step, if there is one.
   * @param {RunEvent} event
   */
  findingOf(event) {
    return this.findings.find((finding) => finding.event === stepOf(event));
  }

  /**
   * Returns the file and line of a step's handler, if they are known.
   * @param {RunEvent} step
   */
  locationOf({ kind, node, name }) {
    return this.handlers[this.laneOfNode(node)]?.get(kind === 'start' ? 'start' : name);
  }

  /**
   * Returns the index of the last event that happens in one go with the event at `index`. Until
   * then, a handler is still running, or a node that has restarted is about to start.
   * @param {number} index
   */
  endOfStep(index) {
    const { events } = this;
    if (!events[index]) return index;

    const isRestart = events[index].kind === 'restart' && events[index + 1]?.kind === 'start';
    /** @param {RunEvent | undefined} event */
    const isSequel = (event) => {
      if (!event || event.at !== events[index].at) return false;
      return !isStep(event) && !isFault(event) && event.kind !== 'call' && event.kind !== 'note';
    };

    let last = isRestart ? index + 1 : index;
    while (isSequel(events[last + 1])) last += 1;
    return last;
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
