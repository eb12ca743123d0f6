// Describes an event in a sentence, such as "server 4 receives Vote from server 9".

/** @import {EventKind, RunEvent} from '../run/events.js' */
/** @import {Names} from './names.js' */
import { printable } from '../json/format.js';
import { isClientEvent, noNode, payloadOf } from '../run/events.js';
import { withoutBinary } from './format.js';
import { fullText, parenthesizedSummary, shortSummary } from './summaries.js';

/**
 * @typedef {object} Words
 * @property {string} actor the node or client at which the event happens
 * @property {string} peer the other node, if there is one
 * @property {string} what the message, timer, record, input or output
 */

/** @type {Record<EventKind, (words: Words) => string>} */
const patterns = {
  start: ({ actor }) => `${actor} starts`,
  deliver: ({ actor, what, peer }) => `${actor} receives ${what} from ${peer}`,
  fire: ({ actor, what }) => `${actor} handles its timer ${what}`,
  input: ({ actor, what }) => `${actor} gets the input ${what}`,
  send: ({ actor, what, peer }) => `${actor} sends ${what} to ${peer}`,
  set_timer: ({ actor, what }) => `${actor} sets the timer ${what}`,
  cancel_timer: ({ actor, what }) => `${actor} cancels the timer ${what}`,
  persist: ({ actor, what }) => `${actor} starts to write ${what}`,
  durable: ({ actor, what }) => `${actor} saves ${what} on its disk`,
  emit: ({ actor, what }) => `${actor} outputs ${what}`,
  call: ({ actor, what, peer }) => `${actor} calls ${what} at ${peer}`,
  result: ({ actor, what }) => `${actor} gets the result ${what}`,
  lose: ({ actor, what, peer }) => `${what || 'a message'} from ${actor} to ${peer} is lost`,
  duplicate: ({ actor, what, peer }) =>
    `${what || 'a message'} from ${actor} to ${peer} is duplicated`,
  undecodable: ({ actor, what, peer }) => `${actor} receives ${what} from ${peer} and drops it`,
  crash: ({ actor }) => `${actor} crashes`,
  restart: ({ actor }) => `${actor} restarts`,
  pause: ({ actor }) => `${actor} is paused`,
  resume: ({ actor }) => `${actor} continues after its pause`,
  cut: ({ actor, peer }) => `the link from ${actor} to ${peer} is cut`,
  heal: ({ actor, peer }) => `the link from ${actor} to ${peer} is restored`,
  clock: ({ actor }) => `${actor} has a clock fault`,
  disk: ({ actor }) => `${actor} has a disk fault`,
  fail: ({ actor }) => `${actor} fails`,
  note: ({ actor }) => actor,
};

/**
 * Returns the full name of the node or client at which the event happens, or "network".
 * @param {RunEvent} event
 * @param {Names} names
 */
export function actorOf(event, names) {
  if (isClientEvent(event)) return names.client(event.node);
  return event.node === noNode ? 'network' : names.full(event.node);
}

/**
 * Names the type of the event's payload, but leaves out its fields.
 * @param {RunEvent} event
 * @param {Names} names
 */
export function bareSentence(event, names) {
  return sentenceWith(event, names, printable(event.name));
}

/**
 * Includes the most important fields.
 * @param {RunEvent} event
 * @param {Names} names
 */
export function shortSentence(event, names) {
  return sentenceWith(event, names, shortSummary(payloadOf(event), names));
}

/**
 * Includes every field that means something to a reader, but only the length of a long list.
 * @param {RunEvent} event
 * @param {Names} names
 */
export function detailedSentence(event, names) {
  return sentenceWith(event, names, parenthesizedSummary(payloadOf(event), names));
}

/**
 * Includes all fields, exactly as they were recorded.
 * @param {RunEvent} event
 * @param {Names} names
 */
export function fullSentence(event, names) {
  return sentenceWith(event, names, fullText(payloadOf(event)));
}

/**
 * Refers to nodes by their tags, like the scene.
 * @param {RunEvent} event
 * @param {Names} names
 * @param {string} what describes the payload, by default with all meaningful fields
 */
export function taggedSentence(event, names, what = parenthesizedSummary(payloadOf(event), names)) {
  const isOfNode = event.node !== noNode && !isClientEvent(event);
  const actor = isOfNode ? names.tag(event.node) : actorOf(event, names);
  return fillIn(event, { actor, peer: names.tag(event.peer), what });
}

/**
 * Describes the effect of a handler without naming the node, as in "it sends Vote to S4".
 * @param {RunEvent} event
 * @param {Names} names
 */
export function effectClause(event, names) {
  return fillIn(event, { actor: 'it', peer: names.tag(event.peer), what: printable(event.name) });
}

/**
 * @param {RunEvent} event
 * @param {Names} names
 * @param {string} what
 */
function sentenceWith(event, names, what) {
  return fillIn(event, { actor: actorOf(event, names), peer: names.full(event.peer), what });
}

/**
 * @param {RunEvent} event
 * @param {Words} words
 */
function fillIn(event, words) {
  const sentence = patterns[event.kind](words);
  return event.text ? `${sentence}: ${withoutBinary(event.text)}` : sentence;
}
