// Works out when each message leaves and lands, in beats.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Message} from '../run/messages.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Beats} from './beats.js' */
import { copyCount } from '../run/messages.js';
import { range } from '../util/lists.js';
import { durations } from './beats.js';

/**
 * The journey of one copy of a message, between two positions in the scene's list of parties.
 * @typedef {object} Flight
 * @property {RunEvent} send the event that has the message's content
 * @property {RunEvent | undefined} end its arrival or loss
 * @property {number} copy 0 for the original, and 1 for a duplicate
 * @property {number} from
 * @property {number} to
 * @property {number} leaves the beat at which it is sent
 * @property {number} lands the beat at which it arrives or is lost
 * @property {number} vanishes a lost message leaves a cross, which lingers for a while
 */

const minFlightBeats = 0.5;
const crossBeats = 0.8;

/** A message that never arrives would land this long after the last event. */
const beatsPastEnd = 2;

/**
 * Returns the flights of all messages, and of the events that are drawn like them (far_ends.js).
 * @param {Run} run
 * @param {Beats} beats
 * @param {Map<RunEvent, number>} farEnds
 * @returns {Flight[]}
 */
export function findFlights(run, beats, farEnds) {
  const flights = run.messages.flatMap((message) => flightsOf(message, run, beats));

  for (const [event, farEnd] of farEnds) flights.push(oneEndedFlight(event, farEnd, run, beats));
  return flights;
}

/**
 * An output leaves when its event happens, whereas an input or a delivery lands then.
 * @param {RunEvent} event
 * @param {number} farEnd
 * @param {Run} run
 * @param {Beats} beats
 * @returns {Flight}
 */
function oneEndedFlight(event, farEnd, run, beats) {
  const isOutput = event.kind === 'emit';
  const nearEnd = run.laneOfNode(event.node);
  const [from, to] = isOutput ? [nearEnd, farEnd] : [farEnd, nearEnd];

  const lands = beats.of(event) + (isOutput ? durations.flight : 0);
  const leaves = lands - durations.flight;
  return { send: event, end: event, copy: 0, from, to, leaves, lands, vanishes: lands };
}

/**
 * @param {Message} message
 * @param {Run} run
 * @param {Beats} beats
 * @returns {Flight[]}
 */
function flightsOf(message, run, beats) {
  const { send, arrivals, losses } = message;
  const from = run.laneOfNode(send.node);
  const to = run.laneOfNode(send.peer);
  if (from < 0 || to < 0) return [];

  const ends = [...arrivals, ...losses].sort((one, other) => one.index - other.index);
  const leaves = beats.of(send);

  return range(copyCount(message)).map((copy) => {
    const end = ends.at(copy);
    const endBeat = end ? beats.of(end) : beats.ofLastEvent + beatsPastEnd;
    const lands = Math.max(endBeat, leaves + minFlightBeats);
    const vanishes = end?.kind === 'lose' ? lands + crossBeats : lands;
    return { send, end, copy, from, to, leaves, lands, vanishes };
  });
}
