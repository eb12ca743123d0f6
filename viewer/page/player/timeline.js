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
import { present, unique } from '../util/lists.js';
import { Beats } from './beats.js';
import { findFarEnds } from './far_ends.js';
import { findFlights } from './flights.js';
import { Narrator } from './narrator.js';
import { findStops } from './stops.js';

/** With more nodes, we draw only the links that carry a message at some point. */
const maxNodesWithAllLinks = 5;

/** How long a note stays beside its node. */
const noteBeats = 1;
const maxLinesPerNote = 2;

/** A lost message gets only halfway. */
const shareAtLoss = 0.5;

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

    const drawsAllLinks = run.head.nodes.length <= maxNodesWithAllLinks;
    this.#links = drawsAllLinks ? undefined : usedLinks(this.#flights);

    this.cardWriter = new CardWriter(run.log, display);
    this.narrator = new Narrator(run, display, this.cardWriter);
    this.rings = new Rings(relevantTimers(run, display), display.part.topic);
  }

  /**
   * Returns the content of each party's card.
   * @param {Period} period
   */
  cardsAt(period) {
    if (this.#isBeforeOpening(period) && this.cardWriter.isIllustratedTour) {
      return this.#parties.map(() => blankCard);
    }

    const { last } = period;
    const cuts = cutLinksAt(this.#run, last);
    return this.#parties.map(({ id }) => {
      const role = this.#run.roleAt(Number(id), last);
      const fault = this.#faultOf(Number(id), last, cuts);
      return this.cardWriter.card(id, { role, fault }, period);
    });
  }

  /**
   * Returns the rows about the whole system.
   * @param {Period} period
   */
  boardAt(period) {
    return this.#isBeforeOpening(period) ? [] : this.cardWriter.board(period);
  }

  /**
   * Returns what to draw between the cards.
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
    // Outside a tour, we also keep the message whose handler caused the focused effect.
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

      const elapsed = Math.min(1, (beat - leaves) / (lands - leaves));
      const share = isDoomed ? elapsed * shareAtLoss : elapsed;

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
      const notes = own.map((event) => this.#noteOn(event, { isFocus: false }));
      const lines = unique(notes.filter(Boolean));

      const focusText = hasFocus ? this.#noteOn(focus, { isFocus: true }) : '';
      const text = focusText || lines.slice(-maxLinesPerNote).join('\n');
      return { node, text, isFocus: hasFocus && focus.kind !== 'lose' };
    });
  }

  /**
   * @param {RunEvent} event
   * @param {{isFocus: boolean}} state
   */
  #noteOn(event, state) {
    return this.#farEnds.has(event) ? '' : this.narrator.noteText(event, state);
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
   * Returns the share that is left of the node's timer, or undefined if it has none.
   * @param {number} id
   * @param {number} beat
   * @param {RunEvent | null} focus
   */
  #ringOf(id, beat, focus) {
    const last = this.beats.lastEventAt(beat);
    if (this.#run.isDown(id, last)) return undefined;

    // The focused timer is drawn a nanosecond before it runs out, since its handler may reset it.
    const isFiring = focus?.kind === 'fire' && focus.node === id;
    const now = this.beats.timeAt(beat) - (isFiring ? 1 : 0);

    // If no timer is running between two events, we keep the ring of the earlier one.
    const lastEventTime = this.#run.events[last]?.at ?? 0;
    return this.rings.leftAt(id, now) ?? this.rings.leftAt(id, lastEventTime);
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
  const firings = present(captioned).filter(({ kind }) => kind === 'fire');
  const names = firings.map(({ name }) => name);
  return timers.filter(({ name }) => name === part.topic.timer?.name || names.includes(name));
}
