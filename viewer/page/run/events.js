// The events of a run, as described in runtime/trace/event.h.

/** @import {Json} from '../json/parse.js' */
/** @import {Payload} from '../text/summaries.js' */
import { sourceOfField } from '../json/items.js';
import { parseJson } from '../json/parse.js';

/**
 * @typedef {'start' | 'deliver' | 'fire' | 'input'} HandlerKind
 * @typedef {'send' | 'set_timer' | 'cancel_timer' | 'persist' | 'durable' | 'emit'} EffectKind
 * @typedef {'lose' | 'duplicate' | 'undecodable' | 'cut' | 'heal'} NetworkFaultKind
 * @typedef {'crash' | 'restart' | 'pause' | 'resume' | 'clock' | 'disk' | 'fail'} NodeFaultKind
 * @typedef {NetworkFaultKind | NodeFaultKind} FaultKind
 * @typedef {HandlerKind | EffectKind | FaultKind | 'call' | 'result' | 'note'} EventKind
 */

/**
 * @typedef {object} RunEvent
 * @property {number} index its position in the run, from 0, whereas readers see numbers from 1
 * @property {EventKind} kind
 * @property {number} at nanoseconds since the start of the run
 * @property {number} node where it happened: a node, a client for a call or result, or else 0
 * @property {number} peer the other node, or 0
 * @property {number} id shared by the events of one message or one operation, or 0
 * @property {RunEvent | null} cause the handler of an effect, or the call that led to an input
 * @property {string} name the type of its message, timer, record, input or output, or ''
 * @property {any} content the fields of that value, or undefined
 * @property {any} state the node's view after this handler, or undefined
 * @property {string} text details for people to read
 * @property {string} printed what the handler printed
 * @property {string} source a JSON object that has `content`, `state` and the node's `members`
 *   with exact numbers
 */

/** The `node` or `peer` of an event that has none. */
export const noNode = 0;

/** @type {EventKind[]} */
const stepKinds = ['start', 'deliver', 'fire', 'input'];

/** @type {EventKind[]} */
const faultKinds = ['crash', 'restart', 'cut', 'heal', 'pause', 'resume', 'clock', 'disk', 'fail'];

/**
 * Creates an event, with a default for every field that isn't given.
 * @param {Partial<RunEvent>} fields
 * @returns {RunEvent}
 */
export function createEvent(fields) {
  return {
    index: 0,
    kind: 'note',
    at: 0,
    node: noNode,
    peer: noNode,
    id: 0,
    cause: null,
    name: '',
    content: undefined,
    state: undefined,
    text: '',
    printed: '',
    source: '{}',
    ...fields,
  };
}

/**
 * Returns the number by which reports refer to the event, as in "#12".
 * @param {RunEvent} event
 */
export function numberOf(event) {
  return `#${event.index + 1}`;
}

/**
 * Whether the event happens at a client of the whole system, rather than at a node.
 * @param {RunEvent} event
 */
export function isClientEvent({ kind }) {
  return kind === 'call' || kind === 'result';
}

/**
 * Whether the event cuts or restores a link.
 * @param {RunEvent} event
 */
export function isLinkChange({ kind }) {
  return kind === 'cut' || kind === 'heal';
}

/**
 * Whether the event begins or ends a fault of a node or a link, rather than of a single message.
 * @param {RunEvent} event
 */
export function isFault({ kind }) {
  return faultKinds.includes(kind);
}

/**
 * Returns the handler that had this event as an effect, or null if it isn't an effect.
 * @param {RunEvent} event
 */
export function handlerOf(event) {
  const { cause } = event;
  const isEffect = cause && !isClientEvent(cause) && !isClientEvent(event);
  return isEffect && cause.node === event.node ? cause : null;
}

/**
 * Whether the event is a *step*, in which a handler runs.
 * @param {RunEvent} event
 */
export function isStep({ kind }) {
  return stepKinds.includes(kind);
}

/**
 * Returns the step that has led to an effect or to a client's result, or else the event itself.
 * @param {RunEvent} event
 */
export function stepOf(event) {
  const effect = event.kind === 'result' && event.cause ? event.cause : event;
  const handler = isStep(effect) ? effect : handlerOf(effect);
  return handler && isStep(handler) ? handler : event;
}

/**
 * Returns the event's message, timer, record, input or output, with its exact JSON.
 * @param {RunEvent} event
 * @returns {Payload}
 */
export function payloadOf(event) {
  const hasContent = event.content !== undefined;
  return { name: event.name, content: hasContent ? sourceOfField(event.source, 'content') : '' };
}

/**
 * Returns the state that an event reports, for display.
 * @param {RunEvent | undefined} event
 * @returns {Json | null}
 */
export function exactState(event) {
  if (event?.state === undefined) return null;
  return parseJson(sourceOfField(event.source, 'state'));
}

/**
 * Returns a node's variables as JSON, or '' if they are unknown. A report omits them if they are
 * unchanged.
 * @param {RunEvent[]} reports those of the node's state so far
 */
export function membersAfter(reports) {
  const report = reports.findLast(({ source }) => sourceOfField(source, 'members') !== '');
  return report ? sourceOfField(report.source, 'members') : '';
}
