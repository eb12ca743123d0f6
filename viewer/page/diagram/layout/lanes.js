// Computes horizontal positions. From left to right, the diagram has the time axis, a margin for
// cut links, and the columns.

/** @import {Run} from '../../run/run.js' */
/** @import {Bar, Bars} from './bars.js' */
/** @import {Column} from './columns.js' */
/** @import {CutBand} from './cut_bands.js' */

/** The distance between the lines of a folded group. */
export const memberSpacing = 8;
export const cutBandSpacing = 22;

/** The distance from the axis to the first band. */
export const cutBandInset = 6;

const narrowScreenWidth = 500;
const axisWidths = { game: 48, narrow: 70, wide: 92 };
const minNodeWidth = { narrow: 80, wide: 104 };

/** The width of the margin for cuts on a wide screen. */
const wideCutsWidth = { empty: 14, min: 64 };

/** The distance from the left edge of a column to its first line. */
const lineInset = { client: 14, group: 28, node: 28 };

/** Clients get what their bars need, but at most this share of the room if it is scarce. */
const maxShareOfClients = 0.4;
const clientWidth = { min: 90, comfortable: 190, perBar: 110 };

const barSpacing = 4;
const minBarWidth = 2;
const barsRightMargin = 12;
const maxTailsSideBySide = 6;

export class Lanes {
  /** @type {Map<number, {column: Column, left: number, width: number}>} */
  #places = new Map();
  #bars;

  /**
   * @param {Run} run
   * @param {{columns: Column[], bars: Bars, cutBands: CutBand[]}} contents
   * @param {number} screenWidth
   */
  constructor(run, { columns, bars, cutBands }, screenWidth) {
    this.#bars = bars;

    const isNarrow = screenWidth < narrowScreenWidth;
    this.axisWidth = axisWidthFor(run, isNarrow);
    this.cutsWidth = cutsWidthFor(cutBands, isNarrow);
    const room = screenWidth - this.axisWidth - this.cutsWidth;

    const clientWidths = widthsOfClients(columns, bars, room);
    const roomOfClients = clientWidths.reduce((sum, width) => sum + width, 0);

    // The other columns share the rest, and make the diagram scroll if that is too little.
    const nodeColumnCount = Math.max(columns.length - clientWidths.length, 1);
    const minWidth = run.isGame || isNarrow ? minNodeWidth.narrow : minNodeWidth.wide;
    this.nodeWidth = Math.max((room - roomOfClients) / nodeColumnCount, minWidth);

    let left = this.axisWidth + this.cutsWidth;
    this.leftOfNodes = left + roomOfClients;
    for (const [position, column] of columns.entries()) {
      const width = clientWidths[position] ?? this.nodeWidth;
      for (const lane of column.lanes) this.#places.set(lane, { column, left, width });
      left += width;
    }
    this.width = Math.max(screenWidth, left);
  }

  /** The lanes that are shown, from left to right. */
  get order() {
    return [...this.#places.keys()];
  }

  /** @param {number} lane */
  columnOf(lane) {
    return this.#places.get(lane)?.column;
  }

  /** @param {number} lane */
  widthOf(lane) {
    return this.#places.get(lane)?.width ?? 0;
  }

  /**
   * Returns the position of the lane's line, or null if the lane is hidden.
   * @param {number} lane
   */
  x(lane) {
    const place = this.#places.get(lane);
    if (!place) return null;

    const { column, left } = place;
    return left + lineInset[column.kind] + column.lanes.indexOf(lane) * memberSpacing;
  }

  /**
   * Returns the positions of the outermost lines in the lane's column, or null if it is hidden.
   * @param {number} lane
   */
  edgesOf(lane) {
    const place = this.#places.get(lane);
    if (!place) return null;

    const { kind, lanes } = place.column;
    const left = place.left + lineInset[kind];
    return { left, right: left + (lanes.length - 1) * memberSpacing };
  }

  /**
   * Returns the horizontal extent of a bar and the position of its tail, or null if it is hidden.
   * @param {Bar | undefined} bar
   */
  boxOf(bar) {
    const place = bar && this.#places.get(bar.lane);
    if (!place) return null;

    const left = place.left + barSpacing;
    const right = place.left + place.width - barsRightMargin;
    const tailCount = Math.min(this.#bars.tailCount(bar.lane), maxTailsSideBySide);
    const slotWidth = (right - left - tailCount * barSpacing) / bar.cluster.length;

    return {
      x: left + bar.slot * slotWidth,
      width: Math.max(minBarWidth, slotWidth - barSpacing),
      tailX: right - barSpacing * ((bar.tail ?? 0) % maxTailsSideBySide),
    };
  }
}

/**
 * @param {Run} run
 * @param {boolean} isNarrow
 */
function axisWidthFor(run, isNarrow) {
  if (run.isGame) return axisWidths.game;
  return isNarrow ? axisWidths.narrow : axisWidths.wide;
}

/**
 * @param {CutBand[]} cutBands
 * @param {boolean} isNarrow
 */
function cutsWidthFor(cutBands, isNarrow) {
  const slotCount = Math.max(0, ...cutBands.map(({ slot }) => slot + 1));
  const needed = slotCount * cutBandSpacing;
  if (isNarrow) return needed;
  if (slotCount === 0) return wideCutsWidth.empty;

  // A wide screen has room for the heading of the margin.
  return Math.max(wideCutsWidth.min, needed + 2 * cutBandInset);
}

/**
 * Returns the widths of the clients' columns, which come first.
 * @param {Column[]} columns
 * @param {Bars} bars
 * @param {number} room
 */
function widthsOfClients(columns, bars, room) {
  const clients = columns.filter(({ kind }) => kind === 'client');
  const usual = Math.min(room / columns.length, clientWidth.comfortable);
  const max = Math.max(clientWidth.min, (maxShareOfClients * room) / clients.length);

  return clients.map(({ lanes: [lane] }) => {
    const needed = clientWidth.perBar * bars.slotCount(lane);
    return Math.min(max, Math.max(usual, needed));
  });
}
