// Where everything in a diagram is. A layout is computed anew whenever the filter changes.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Run} from '../../run/run.js' */
/** @import {Names} from '../../text/names.js' */
/** @import {Filter} from '../filter.js' */
/** @import {Arrow} from './spans.js' */
import { isClientEvent, isLinkChange, noNode } from '../../run/events.js';
import { interpolate } from '../../util/geometry.js';
import { Bars } from './bars.js';
import { findColumns } from './columns.js';
import { findCutBands } from './cut_bands.js';
import { Lanes } from './lanes.js';
import { Rows } from './rows.js';
import { findSpans } from './spans.js';

/** How far left of a node's line its writes are drawn. */
export const diskOffset = 15;

/** How far before the receiver's line an arrow stops. */
const gapBefore = { arrival: 5, loss: 14 };
const shareTraveledInFlight = 0.8;

/** How far a symbol is from the left edge of its bar, or from an edge of the margin for cuts. */
const symbolInset = { bar: 10, leftOfMargin: 14, rightOfMargin: 8 };

export class Layout {
  #run;

  /**
   * @param {Run} run
   * @param {Filter} filter
   * @param {Names} names
   */
  constructor(run, filter, names) {
    this.#run = run;
    this.columns = findColumns(run, filter, names);
    this.rows = new Rows(run, filter, this.columns);
    this.spans = findSpans(run, this.rows);
    this.bars = new Bars(run, this.rows);
    this.cutBands = findCutBands(run);
    this.lanes = new Lanes(run, this, 0);
  }

  /**
   * Recomputes the horizontal positions for a new width.
   * @param {number} screenWidth
   */
  fitInto(screenWidth) {
    this.lanes = new Lanes(this.#run, this, screenWidth);
  }

  /**
   * Returns the position of the node's line, or null if it is hidden.
   * @param {number} node
   */
  nodeX(node) {
    return this.lanes.x(this.#run.laneOfNode(node));
  }

  /**
   * Returns the position of the event's symbol, or null if its lane is hidden.
   * @param {RunEvent} event
   */
  eventX(event) {
    const { axisWidth, cutsWidth } = this.lanes;
    if (isClientEvent(event)) {
      const box = this.boxOfOperationAt(event);
      if (!box) return this.lanes.x(this.#run.laneOf(event));
      return box.x + Math.min(symbolInset.bar, box.width / 2);
    }

    // What happens at no node, such as a test's note, goes into the margin along with the cuts.
    if (event.node === noNode) return axisWidth + cutsWidth - symbolInset.rightOfMargin;
    if (isLinkChange(event)) return axisWidth + symbolInset.leftOfMargin;

    const x = this.nodeX(event.node);
    if (x === null) return null;
    if (event.kind === 'persist' || event.kind === 'durable') return x - diskOffset;
    if (event.kind !== 'lose') return x;

    const message = this.#run.messageOf.get(event);
    return message ? this.arrowTipX({ message, end: event }, x) : x;
  }

  /**
   * Returns the horizontal extent of the bar to which the event belongs, or null if it is hidden.
   * @param {RunEvent} event a call or a result
   */
  boxOfOperationAt(event) {
    return this.lanes.boxOf(this.bars.of(this.#run.operationOf.get(event)));
  }

  /**
   * An arrow stops halfway if its message is lost on departure, and just short of the receiver if
   * it is lost on arrival. A message that is still in flight gets most of the way.
   * @param {Pick<Arrow, 'message' | 'end'>} arrow
   * @param {number} senderX
   */
  arrowTipX({ message: { send }, end }, senderX) {
    const { nodeWidth } = this.lanes;
    const receiverX = this.nodeX(send.peer) ?? senderX + nodeWidth / 2;
    if (!end) return interpolate(senderX, receiverX, shareTraveledInFlight);

    // A message to the sender itself returns from the left.
    const direction = Math.sign(receiverX - senderX) || 1;
    if (end.kind !== 'lose') return receiverX - direction * gapBefore.arrival;
    if (end.at > send.at) return receiverX - direction * gapBefore.loss;

    // If the receiver is further away, the cross still goes before the next column.
    const wayToNeighbor = Math.min(Math.abs(receiverX - senderX), nodeWidth);
    return senderX + (direction * wayToNeighbor) / 2;
  }
}
