// What the scene shows at each beat of a recorded run.

/** @import {Display} from '../display.js' */
/** @import {Link} from '../run/cuts.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Fault, Period} from '../scene/card_content.js' */
/** @import {NetworkFrame, Note, Packet} from '../scene/network.js' */
/** @import {Party} from '../scene/tiers.js' */
/** @import {Flight} from './flights.js' */
import { cutLinksAt } from '../run/cuts.js';
import { handlerOf, isClientEvent } from '../run/events.js';
import { blankCard, CardWriter } from '../scene/card_content.js';
import { Rings } from '../scene/rings.js';
import { unique } from '../util/lists.js';
import { Beats } from './beats.js';
import { findFarEnds } from './far_ends.js';
import { findFlights } from './flights.js';
import { Narrator } from './narrator.js';
import { findStops } from './stops.js';

/** With more nodes, we draw only the links that carry a message at some point. */
const maxNodesWithAllLinks = 5;

const noteBeats = 1;
const maxLinesPerNote = 2;

export class Timeline {
  #run;
  #parties;
  #farEnds;
  #flights;
  #links;

  /**
   * @param {Run} run
   * @param {Party[]} parties
   * @param {Display} display
   */
  constructor(run, parties, display) {
    this.#run = run;
    this.#parties = parties;
    this.#farEnds = findFarEnds(run, parties, display);

    this.stops = findStops(run);
    this.beats = new Beats(run, this.stops, this.#farEnds);
    this.#flights = findFlights(run, this.beats, this.#farEnds);
    this.#links =
      run.head.nodes.length > maxNodesWithAllLinks ? usedLinks(this.#flights) : undefined;

    this.cardWriter = new CardWriter(run.log, display);
    this.narrator = new Narrator(run, display, this.cardWriter);
    this.rings = new Rings(relevantTimers(run, display), display.part.topic);
  }

  /** @param {Period} period */
  cardsAt(period) {
    const { last } = period;
    const cuts = cutLinksAt(this.#run, last);

    return this.#parties.map(({ id }) => {
      if (this.#isBeforeOpening(period) && this.cardWriter.isIllustratedTour) return blankCard;

      const role = this.#run.roleAt(Number(id), last);
      return this.cardWriter.card(
        id,
        { role, fault: this.#faultOf(Number(id), last, cuts) },
        period,
      );
    });
  }

  /** @param {Period} period */
  boardAt(period) {
    return this.#isBeforeOpening(period) ? [] : this.cardWriter.board(period);
  }

  /**
   * @param {number} beat
   * @param {RunEvent | null} focus the event that the caption describes, once it has happened
   * @returns {NetworkFrame}
   */
  networkAt(beat, focus) {
    const run = this.#run;
    const cuts = cutLinksAt(run, this.beats.lastEventAt(beat));

    return {
      packets: this.#packetsAt(beat, focus),
      notes: this.#notesAt(beat, focus),
      rings: run.head.nodes.map((id) => this.#ringOf(id, beat, focus)),
      cuts: cuts.map(([from, to]) => [run.laneOfNode(from), run.laneOfNode(to)]),
      links: this.#links,
    };
  }

  /**
   * Before the first stop, some nodes have no state yet.
   * @param {Period} period
   */
  #isBeforeOpening({ last }) {
    return last < this.stops[0].last;
  }

  /**
   * @param {number} id
   * @param {number} last
   * @param {Link[]} cuts
   * @returns {Fault}
   */
  #faultOf(id, last, cuts) {
    const outage = this.#run.outageAt(id, last);
    if (outage) return outage.is_down ? 'down' : 'paused';

    const linkCount = 2 * (this.#run.head.nodes.length - 1);
    const cutCount = cuts.filter((link) => link.includes(id)).length;
    return cutCount > 0 && cutCount === linkCount ? 'isolated' : '';
  }

  /**
   * @param {number} beat
   * @param {RunEvent | null} focus
   * @returns {Packet[]}
   */
  #packetsAt(beat, focus) {
    // Outside a tour, we also keep the message whose handler has had the focused effect.
    const handler = focus && !this.#run.isTour ? handlerOf(focus) : null;
    /** @param {RunEvent | undefined} event */
    const isFocused = (event) => event === focus || event === handler;

    const underWay = this.#flights.filter(
      ({ leaves, vanishes, end }) => leaves <= beat && (beat < vanishes || isFocused(end)),
    );

    return underWay.map(({ send, end, copy, from, to, leaves, lands }) => {
      const isDoomed = end?.kind === 'lose';
      const isLost = isDoomed && (beat >= lands || end === focus);
      const isFocus = isFocused(send) || isFocused(end);

      // A lost message gets only halfway.
      const share = Math.min(1, (beat - leaves) / (lands - leaves)) * (isDoomed ? 0.5 : 1);
      const text = this.narrator.packetText(send, { isFocus, isLost });
      const copyLook = copy > 0 ? 'copy' : '';
      const look = isLost ? 'lost' : copyLook;
      return { key: `${send.index} ${copy}`, from, to, share, text, look, isFocus };
    });
  }

  /**
   * Describes the focused event at its node, and the latest events at every other node.
   * @param {number} beat
   * @param {RunEvent | null} focus
   * @returns {Note[]}
   */
  #notesAt(beat, focus) {
    const first = Math.max(this.stops[0].last, this.beats.lastEventAt(beat - noteBeats)) + 1;
    const recent = this.#run.events.slice(first, this.beats.lastEventAt(beat) + 1);

    return this.#run.head.nodes.map((id, node) => {
      const hasFocus = focus !== null && this.#nodeOf(focus) === id;
      const own = recent.filter((event) => this.#nodeOf(event) === id);
      const lines = unique(own.map((event) => this.#noteOn(event, false)).filter(Boolean));

      const focusText = hasFocus ? this.#noteOn(focus, true) : '';
      const text = focusText || lines.slice(-maxLinesPerNote).join('\n');
      return { node, text, isFocus: hasFocus && focus.kind !== 'lose' };
    });
  }

  /**
   * @param {RunEvent} event
   * @param {boolean} isFocus
   */
  #noteOn(event, isFocus) {
    return this.#farEnds.has(event) ? '' : this.narrator.noteText(event, { isFocus });
  }

  /**
   * A client's events appear at the node that has responded, or else at the one that was called.
   * @param {RunEvent} event
   */
  #nodeOf(event) {
    if (!isClientEvent(event)) return event.node;
    return event.cause?.node ?? this.#run.operationOf.get(event)?.call.peer;
  }

  /**
   * @param {number} id
   * @param {number} beat
   * @param {RunEvent | null} focus
   */
  #ringOf(id, beat, focus) {
    const last = this.beats.lastEventAt(beat);
    if (this.#run.isDown(id, last)) return undefined;

    // The focused timer is drawn just as it runs out, even if its handler sets it again.
    const isFiring = focus?.kind === 'fire' && focus.node === id;
    const now = this.beats.timeAt(beat) - (isFiring ? 1 : 0);
    return this.rings.leftAt(id, now) ?? this.rings.leftAt(id, this.#run.events[last]?.at ?? 0);
  }
}

/**
 * @param {Flight[]} flights
 * @returns {Link[]}
 */
function usedLinks(flights) {
  const byLink = new Map(flights.map((flight) => [`${flight.from} ${flight.to}`, flight]));
  return [...byLink.values()].map(({ from, to }) => [from, to]);
}

/**
 * A tour draws only its topic's timer, and those that lead to a caption.
 * @param {Run} run
 * @param {Display} display
 */
function relevantTimers({ timers, witnesses, isTour }, { part }) {
  if (!isTour) return timers;

  const captioned = witnesses.flatMap((witness) => [witness, witness.cause]);
  const names = captioned.map((event) => event?.kind === 'fire' && event.name);
  return timers.filter(({ name }) => name === part.topic.timer?.name || names.includes(name));
}
