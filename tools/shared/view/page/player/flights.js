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
 * @property {number} copy
 * @property {number} from
 * @property {number} to
 * @property {number} leaves
 * @property {number} lands
 * @property {number} vanishes a lost message leaves a cross, which lingers for a while
 */

const minFlightBeats = 0.5;
const crossBeats = 0.8;

/** A message that never arrives would land this long after the last event. */
const beatsPastEnd = 2;

/**
 * @param {Run} run
 * @param {Beats} beats
 * @param {Map<RunEvent, number>} farEnds
 * @returns {Flight[]}
 */
export function findFlights(run, beats, farEnds) {
  const flights = run.messages.flatMap((message) => flightsOf(message, run, beats));

  for (const [event, farEnd] of farEnds) {
    const isOutput = event.kind === 'emit';
    const own = run.laneOfNode(event.node);
    const lands = beats.of(event) + (isOutput ? durations.flight : 0);
    flights.push({
      send: event,
      end: event,
      copy: 0,
      from: isOutput ? own : farEnd,
      to: isOutput ? farEnd : own,
      leaves: lands - durations.flight,
      lands,
      vanishes: lands,
    });
  }
  return flights;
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
