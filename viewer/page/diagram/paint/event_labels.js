// Writes an event's label beside its symbol. A label may cross other lanes, but it ends before the
// next event in its row.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Point} from '../../util/geometry.js' */
/** @import {Frame} from './paint.js' */
import { isLinkChange, payloadOf } from '../../run/events.js';
import { labelOf } from '../../text/labels.js';
import { idText } from '../../text/names.js';
import { shortSummary } from '../../text/summaries.js';
import { present } from '../../util/lists.js';
import { labelColorOf } from './glyphs.js';
import { line, textDrop } from './pen.js';

const maxLabelWidth = 420;
const minLabelWidth = 30;
const labelHeight = 13;
const backingOpacity = 0.7;
const rightMargin = 4;

/** The distance from a node's line to a label, depending on what is drawn on the line. */
const clearance = {
  right: { symbol: 10, witnessRing: 15, arrowhead: 18 },
  left: { write: 24, witnessRing: 36 },
};

/**
 * Writes the label to the right of the symbol, or to its left if it fits better there.
 * @param {Frame} frame
 * @param {RunEvent} event
 * @param {RunEvent[]} simultaneous
 * @param {Point} center
 */
export function paintLabel(frame, event, simultaneous, center) {
  const { pen, layout, targets } = frame;
  const { kind } = event;
  if (kind === 'call' || kind === 'result') return; // operations are labeled in their bars

  const maxWidth = kind === 'note' ? layout.lanes.width : maxLabelWidth;
  const wanted = pen.fit(textOf(frame, event), maxWidth);

  const { right, left } = freeStretches(frame, event, simultaneous, center.x);
  const isOnLeft = right.room < pen.measure(wanted) && right.room < left.room;
  const room = isOnLeft ? left.room : right.room;
  if (room < minLabelWidth) return;

  const text = pen.fit(wanted, room);
  const width = pen.measure(text);
  const x = isOnLeft ? left.end - width : right.start;
  const { y } = center;

  // A translucent backing fades the lines behind the label.
  pen.withOpacity(backingOpacity * pen.context.globalAlpha, () => {
    pen.fillRect('paper', x, y - labelHeight / 2, width, labelHeight);
  });
  pen.writeOutlined(text, { x, y: y + textDrop }, labelColorOf(kind));

  // An arrow that crosses the label is the more likely target of a click.
  targets.unshift({ event, path: line({ x, y }, { x: x + width, y }) });
}

/**
 * @param {Frame} frame
 * @param {RunEvent} event
 */
function textOf({ pane, run, layout }, event) {
  const isInGroup = layout.lanes.columnOf(run.laneOf(event))?.kind === 'group';
  const prefix = isInGroup ? `${idText(event.node)}: ` : '';
  if (pane.filter.showsAllFields) return prefix + labelOf(event);

  // A game shows the contents of messages in its scene.
  const isNameEnough = run.isGame && event.kind === 'send';
  const what = isNameEnough ? event.name : shortSummary(payloadOf(event), pane.display.names);
  return prefix + labelOf(event, what);
}

/**
 * Returns where a label could go on either side of the event's column.
 * @param {Frame} frame
 * @param {RunEvent} event
 * @param {RunEvent[]} simultaneous
 * @param {number} x the position of the event's symbol
 */
function freeStretches({ run, layout }, event, simultaneous, x) {
  const { lanes, rows } = layout;
  const edges = lanes.edgesOf(run.laneOf(event)) ?? { left: x, right: x };
  const isWitness = run.witnesses.includes(event);

  const inSameRow = simultaneous.filter(
    (other) => other !== event && run.isAtNode(other) && rows.reachesRowOf(other, event),
  );
  const symbols = inSameRow.filter((other) => !isLinkChange(other));
  const obstacles = present(symbols.map((other) => layout.eventX(other)));

  const comesFromRight = event.kind === 'deliver' && (layout.nodeX(event.peer) ?? 0) > edges.right;
  const usualGap = isWitness ? clearance.right.witnessRing : clearance.right.symbol;
  const start = edges.right + (comesFromRight ? clearance.right.arrowhead : usualGap);

  // On the right, a label must leave room for the next node's writes.
  const nextObstacle = Math.min(...obstacles.filter((other) => other > edges.right));
  const limit = Math.min(lanes.width - rightMargin, nextObstacle - clearance.left.write);

  const end = edges.left - (isWitness ? clearance.left.witnessRing : clearance.left.write);
  const isLeftBlocked = obstacles.some((other) => other < edges.left);

  return {
    right: { start, room: limit - start },
    left: { end, room: isLeftBlocked ? 0 : end - lanes.leftOfNodes },
  };
}
