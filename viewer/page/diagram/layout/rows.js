// Computes the vertical position of each event, with time running downward.
//
// Simultaneous events form an *instant*, in which they are stacked in causal order. The distance
// between two instants is proportional to time, unless a long gap is replaced by a labeled break.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Run} from '../../run/run.js' */
/** @import {Filter} from '../filter.js' */
/** @import {Column} from './columns.js' */
import { isLinkChange } from '../../run/events.js';
import { ascending, lastAtMost, present } from '../../util/lists.js';

export const rowHeight = 17;
export const breakHeight = 34;
const maxUnbrokenGap = 70;
const bottomMargin = 3 * rowHeight;

/** Browsers limit the height of a page. */
const maxHeight = 8e6;

/**
 * @typedef {object} Instant
 * @property {number} at
 * @property {RunEvent[]} events those that are shown
 * @property {number} rowCount
 * @property {number} y its top
 */

export class Rows {
  /** @type {Instant[]} */
  instants = [];
  /** @type {{y: number, duration: number}[]} */
  breaks = [];
  /** Where the run ends. */
  endY = rowHeight;

  /** @type {Map<RunEvent, number>} each shown event's row within its instant */
  #rowOf = new Map();
  /** @type {Map<RunEvent, number>} */
  #yOf = new Map();
  #run;
  #roleChanges;

  /**
   * @param {Run} run
   * @param {Filter} filter
   * @param {Column[]} columns
   */
  constructor(run, filter, columns) {
    this.#run = run;
    this.#roleChanges = new Set(run.roles.map(({ from }) => from));

    this.#findInstants(run.events.filter((event) => filter.shows(run, event)));
    for (const instant of this.instants) this.#stack(instant, columns);
    this.#place(filter);
  }

  /** The height of the whole diagram, which has a margin at the bottom. */
  get height() {
    return this.endY + bottomMargin;
  }

  /**
   * Whether the event has passed the filter.
   * @param {RunEvent | null | undefined} event
   */
  isShown(event) {
    return event ? this.#yOf.has(event) : false;
  }

  /**
   * Returns the center of the event's row. For a hidden event, it returns the top of the latest
   * instant before it, and for no event, the end of the run.
   * @param {RunEvent | null | undefined} event
   */
  y(event) {
    if (!event) return this.endY;

    const own = this.#yOf.get(event);
    if (own !== undefined) return own;

    const position = lastAtMost(this.instants, event.index, ({ events }) => events[0].index);
    return this.instants[position]?.y ?? 0;
  }

  /**
   * Whether `other` takes up room in the row of `event`, given that they share an instant.
   * @param {RunEvent} other
   * @param {RunEvent} event
   */
  reachesRowOf(other, event) {
    const distance = this.#row(event) - this.#row(other);
    return distance >= 0 && distance < this.#rowsNeeded(other);
  }

  /**
   * Returns the position in `instants` of the one at this height, or of the first one.
   * @param {number} y
   */
  instantPositionAt(y) {
    const position = lastAtMost(this.instants, y, (instant) => instant.y);
    return Math.max(0, position);
  }

  /**
   * Returns the instants that may be visible in this range of heights.
   * @param {number} top
   * @param {number} bottom
   */
  instantsBetween(top, bottom) {
    return this.instants.slice(this.instantPositionAt(top), this.instantPositionAt(bottom) + 1);
  }

  /**
   * Returns the breaks in time that overlap this range of heights.
   * @param {number} top
   * @param {number} bottom
   */
  breaksBetween(top, bottom) {
    return this.breaks.filter(({ y }) => y <= bottom && y + breakHeight >= top);
  }

  /** @param {RunEvent[]} events */
  #findInstants(events) {
    for (const event of events) {
      const latest = this.instants.at(-1);
      if (latest?.at === event.at) {
        latest.events.push(event);
      } else {
        this.instants.push({ at: event.at, events: [event], rowCount: 1, y: 0 });
      }
    }
  }

  /**
   * Puts each event below its causes, and below the earlier events in its column. Linearizability
   * depends on which operations overlap, so calls and results also keep their order across columns.
   * @param {Instant} instant
   * @param {Column[]} columns
   */
  #stack(instant, columns) {
    /** @type {Map<unknown, number>} the first free row of each track */
    const freeRows = new Map();
    /** The first row that a call, and a result, may have. */
    const firstRows = { call: 0, result: 0 };

    for (const event of instant.events) {
      // Cuts are drawn as bands in a margin, so they need no row of their own.
      if (isLinkChange(event)) continue;

      const track = this.#trackOf(event, columns);
      const causes = present([event.cause, this.#run.messageOf.get(event)?.send]);
      const recentCauses = causes.filter((cause) => cause !== event && cause.at === event.at);
      const rowsBelowCauses = recentCauses.map((cause) => this.#row(cause) + 1);
      const { kind } = event;
      const firstRow = kind === 'call' || kind === 'result' ? firstRows[kind] : 0;
      const row = Math.max(freeRows.get(track) ?? 0, firstRow, ...rowsBelowCauses);

      if (kind === 'call') firstRows.result = Math.max(firstRows.result, row + 1);
      if (kind === 'result') firstRows.call = Math.max(firstRows.call, row + 1);

      const nextRow = row + this.#rowsNeeded(event);
      this.#rowOf.set(event, row);
      freeRows.set(track, nextRow);
      instant.rowCount = Math.max(instant.rowCount, nextRow);
    }
  }

  /**
   * Events on the same track can't share a row. A loss is drawn between two columns, so it doesn't
   * use the sender's track.
   * @param {RunEvent} event
   * @param {Column[]} columns
   */
  #trackOf(event, columns) {
    if (event.kind === 'lose') return `lost to ${event.peer}`;

    const lane = this.#run.laneOf(event);
    return columns.find(({ lanes }) => lanes.includes(lane)) ?? event.node;
  }

  /**
   * Assigns the heights, from top to bottom.
   * @param {Filter} filter
   */
  #place(filter) {
    const scale = this.#pixelsPerNanosecond(filter);
    let now = this.instants[0]?.at ?? 0;

    for (const instant of this.instants) {
      this.#addGap(instant.at - now, scale, filter);
      now = instant.at;

      instant.y = this.endY;
      for (const event of instant.events) {
        this.#yOf.set(event, instant.y + (this.#row(event) + 0.5) * rowHeight);
      }
      this.endY += instant.rowCount * rowHeight;
    }

    this.#addGap(Math.max(0, this.#run.head.end - now), scale, filter);
  }

  /**
   * @param {number} duration
   * @param {number} scale
   * @param {Filter} filter
   */
  #addGap(duration, scale, filter) {
    const height = duration * scale;
    if (filter.compactsGaps && height > maxUnbrokenGap) {
      this.breaks.push({ y: this.endY, duration });
      this.endY += breakHeight;
    } else {
      this.endY += height;
    }
  }

  /**
   * Without zooming, the median gap between two instants is as high as a row.
   * @param {Filter} filter
   */
  #pixelsPerNanosecond({ compactsGaps, zoom }) {
    const times = this.instants.map(({ at }) => at);
    const gaps = times.slice(1).map((time, previous) => time - times[previous]);
    const medianGap = ascending(gaps)[Math.floor(gaps.length / 2)] ?? 1;

    const scale = rowHeight / Math.max(medianGap, 1);
    const maxScale = compactsGaps ? Infinity : maxHeight / Math.max(this.#run.head.end, 1);
    return zoom * Math.min(scale, maxScale);
  }

  /** @param {RunEvent} event */
  #row(event) {
    return this.#rowOf.get(event) ?? 0;
  }

  /**
   * A change of role has a tag in the row below.
   * @param {RunEvent} event
   */
  #rowsNeeded(event) {
    return this.#roleChanges.has(event.index) ? 2 : 1;
  }
}
