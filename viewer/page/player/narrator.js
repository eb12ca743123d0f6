// Chooses the texts of the labels in a run's animation.

/** @import {Display} from '../display.js' */
/** @import {EventKind, RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
import { isClientEvent, isFault, isLinkChange, payloadOf } from '../run/events.js';
import { clipped, withoutBinary } from '../text/format.js';
import { labelOf } from '../text/labels.js';
import { actorOf } from '../text/sentences.js';
import { detailedSummary, fittedSummary } from '../text/summaries.js';
import { plainWords } from '../topics/vocabulary.js';
import { isAboutDisks } from './stops.js';

/** The lengths of labels, in characters. */
const room = { packet: 30, note: 36, focusInTour: 56, focus: 240 };

/** @type {Partial<Record<EventKind, string>>} */
const notePrefixes = { fire: 'timer', input: 'input', emit: 'output', persist: 'writes' };

export class Narrator {
  /** @type {Map<string, string>} every frame needs the texts, and payloads can be large */
  #summaries = new Map();
  #run;
  #display;
  #isIllustratedTour;
  #mentionsWrites;

  /**
   * @param {Run} run
   * @param {Display} display
   * @param {{isIllustratedTour: boolean}} options
   */
  constructor(run, display, { isIllustratedTour }) {
    this.#run = run;
    this.#display = display;
    this.#isIllustratedTour = isIllustratedTour;
    this.#mentionsWrites = isAboutDisks(run);
  }

  /**
   * Returns the label of a message in flight.
   * @param {RunEvent} send
   * @param {{isFocus: boolean, isLost: boolean}} state
   */
  packetText(send, { isFocus, isLost }) {
    const words = this.plainWords(send, { isFocus });
    if (isLost) return `lost: ${words ?? send.name}`;
    return words ?? this.#summary(send, isFocus ? this.#focusRoom : room.packet);
  }

  /**
   * Returns what to write beside the node at which the event has happened, or ''.
   * @param {RunEvent} event
   * @param {{isFocus: boolean}} state
   */
  noteText(event, { isFocus }) {
    const { kind } = event;
    const isWorthWords = kind in notePrefixes && (kind !== 'persist' || isFocus);
    const words = isWorthWords ? this.plainWords(event, { isFocus }) : undefined;
    if (words) return words;

    if (this.#isIllustratedTour) {
      if (kind === 'crash') return 'crashes';
      if (this.#run.events[event.index - 1]?.kind === 'restart') return 'restarts from its disk';
      if (!isFocus) return '';
    }
    return this.#technicalNote(event, { isFocus });
  }

  /**
   * Someone who is debugging needs the real fields of the focused event, so it gets plain words
   * only in a tour.
   * @param {RunEvent} event
   * @param {{isFocus: boolean}} state
   */
  plainWords(event, { isFocus }) {
    return isFocus && !this.#run.isTour ? undefined : plainWords(event, this.#display);
  }

  /**
   * Describes an event by its type and fields, for lack of plain words.
   * @param {RunEvent} event
   * @param {{isFocus: boolean}} state
   */
  #technicalNote(event, { isFocus }) {
    const { kind, cause } = event;
    const { names } = this.#display;
    const isDrawnOtherwise =
      this.#run.messageOf.has(event) || kind === 'deliver' || isLinkChange(event);
    if (isDrawnOtherwise) return '';
    if (kind === 'persist' && !isFocus) return this.#mentionsWrites ? `writes ${event.name}` : '';

    const summary = this.#summary(event, isFocus ? this.#focusRoom : room.note);
    if (kind === 'result') return `${actorOf(event, names)} gets ${summary}`;
    if (kind === 'input' && cause && isClientEvent(cause)) {
      return `${actorOf(cause, names)} calls ${summary}`;
    }
    if (kind in notePrefixes) return `${notePrefixes[kind]} ${summary}`;

    const isWorthNoting = isFocus || isFault(event);
    return isWorthNoting ? clipped(withoutBinary(labelOf(event, summary)), this.#focusRoom) : '';
  }

  get #focusRoom() {
    return this.#run.isTour ? room.focusInTour : room.focus;
  }

  /**
   * @param {RunEvent} event
   * @param {number} maxLength
   */
  #summary(event, maxLength) {
    const key = `${event.index} ${maxLength}`;
    const known = this.#summaries.get(key);
    if (known !== undefined) return known;

    const payload = payloadOf(event);
    const { names } = this.#display;

    // Only the longest labels have room for all fields.
    const summary =
      maxLength === room.focus
        ? clipped(detailedSummary(payload, names), maxLength)
        : fittedSummary(payload, names, maxLength);
    this.#summaries.set(key, summary);
    return summary;
  }
}
