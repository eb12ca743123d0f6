// Decides what a node's card says at one moment of a run or game.
//
// In a tour, the topic's rows replace everything else. Someone who is debugging needs the whole
// state, so on other pages they replace only the fields that they cover.

/** @import {Display} from '../display.js' */
/** @import {Subject} from '../drawings/fields.js' */
/** @import {EventLog} from '../run/event_log.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Role} from '../run/recording.js' */
/** @import {Cards} from '../topics/topic.js' */
import { isGame } from '../display.js';
import { withoutFields } from '../json/inspect.js';
import { exactState, noNode } from '../run/events.js';
import { Moment, unlessFieldsDiffer } from '../topics/moment.js';
import { drawRows } from '../topics/rows.js';

/** @typedef {'' | 'down' | 'paused' | 'isolated'} Fault */

/**
 * @typedef {object} CardContent
 * @property {Role | undefined} role
 * @property {Fault} fault
 * @property {HTMLElement[]} rows the topic's rows about the node's memory
 * @property {HTMLElement[]} diskRows the topic's rows about what survives a crash
 * @property {Subject | null} subject the view, for the drawings that the part has declared
 * @property {boolean} listsFields whether to list the other fields of the view as well
 * @property {{event: RunEvent, isNew: boolean}[]} outputs
 */

/**
 * We describe the state after the event at index `last`, and highlight what has changed after the
 * event at index `since`.
 * @typedef {{last: number, since: number}} Period
 */

const maxOutputs = 4;

/** In a larger system, cards have room only for the outputs that a verdict quotes. */
const maxNodesWithAllOutputs = 4;

/** @type {CardContent} */
export const blankCard = {
  role: undefined,
  fault: '',
  rows: [],
  diskRows: [],
  subject: null,
  listsFields: false,
  outputs: [],
};

export class CardWriter {
  #log;
  #display;
  /** @type {Cards | undefined} */
  #cards;

  /**
   * @param {EventLog} log
   * @param {Display} display
   */
  constructor(log, display) {
    const { topic } = display.part;
    this.#log = log;
    this.#display = display;

    if (display.page === 'tour') {
      this.#cards = topic.tour?.cards ?? topic.cards;
    } else if (display.page !== 'trace' || !beginsLate(log)) {
      this.#cards = topic.cards;
    }
  }

  /** Whether this is a tour whose cards come entirely from the topic. */
  get isIllustratedTour() {
    return this.#display.page === 'tour' && this.#cards !== undefined;
  }

  /**
   * Returns the content of one party's card.
   * @param {number | string} id a node or an outsider
   * @param {{role: Role | undefined, fault: Fault}} status
   * @param {Period} period
   * @returns {CardContent}
   */
  card(id, { role, fault }, period) {
    // In a game, the player needs to see what her crash has destroyed, and the card says so.
    const isLost = fault === 'down' || this.#log.hasLostState(Number(id), period.last);
    const hasMemory = !isLost || isGame(this.#display);
    const rows = hasMemory ? this.#draw(this.#cards?.node, id, period) : null;
    const diskRows = this.#draw(this.#cards?.disk, id, period) ?? [];
    const content = { ...blankCard, role, fault, rows: rows ?? [], diskRows };
    if (typeof id === 'string') return content;

    if (this.isIllustratedTour) return this.#inTour(id, content, period);

    // If the topic has failed to describe the node, its rows cover nothing.
    const covered = rows ? (this.#cards?.covers ?? []) : [];
    return {
      ...content,
      subject: hasMemory ? this.#subject(id, period, covered) : null,
      listsFields: true,
      outputs: hasMemory && !covered.includes('outputs') ? this.#outputs(id, period) : [],
    };
  }

  /**
   * Returns the topic's rows about the whole system.
   * @param {Period} period
   */
  board(period) {
    return this.#draw(this.#cards?.board, noNode, period) ?? [];
  }

  /**
   * @param {number} id
   * @param {CardContent} content
   * @param {Period} period
   */
  #inTour(id, content, period) {
    const { hidesRoles, drawsFields } = this.#display.part.topic.tour ?? {};
    const { role, fault } = content;

    // A hidden role still determines the card's color.
    return {
      ...content,
      role: role && hidesRoles ? { ...role, name: '', term: '' } : role,
      subject: drawsFields && fault !== 'down' ? this.#subject(id, period, []) : null,
    };
  }

  /**
   * Draws the rows that one of the topic's functions returns, or returns null if it can't describe
   * this moment.
   * @param {Cards['node'] | undefined} describe
   * @param {number | string} id
   * @param {Period} period
   */
  #draw(describe, id, { last, since }) {
    /** @param {number} index */
    const rowsAt = (index) => {
      const moment = new Moment(this.#log, this.#display, index, id);
      return unlessFieldsDiffer(() => describe?.(moment));
    };

    const rows = rowsAt(last);
    return rows ? drawRows(rows, rowsAt(since) ?? [], this.#display) : null;
  }

  /**
   * @param {number} id
   * @param {Period} period
   * @param {string[]} omittedFields
   */
  #subject(id, { last, since }, omittedFields) {
    /** @param {number} index */
    const viewAt = (index) => {
      const view = exactState(this.#log.stateReports(id, index).at(-1));
      return view && withoutFields(view, omittedFields);
    };
    return { id, name: this.#display.names.full(id), view: viewAt(last), before: viewAt(since) };
  }

  /**
   * @param {number} id
   * @param {Period} period
   */
  #outputs(id, { last, since }) {
    const { part, cited } = this.#display;
    const isInGame = isGame(this.#display);

    // A drawn log already shows which entries have been committed.
    const drawsLog = Object.values(part.fields).some(({ as }) => as === 'log');
    if (drawsLog && !isInGame) return [];

    const hasRoom = isInGame || this.#log.nodes.length <= maxNodesWithAllOutputs;
    const own = this.#log.find(['emit'], last).filter(({ node }) => node === id);
    const shown = own.filter(({ content }) => hasRoom || cited.quotes(content));
    return shown.slice(-maxOutputs).map((event) => ({ event, isNew: event.index > since }));
  }
}

/**
 * A trace that keeps only the end of its run opens with a note. Topics count and pair events, so
 * their rows would be wrong in it.
 * @param {EventLog} log
 */
function beginsLate({ events: [first] }) {
  return first?.kind === 'note' && first.at > 0;
}
