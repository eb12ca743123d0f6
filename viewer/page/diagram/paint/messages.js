// Paints what travels: messages between nodes, calls and results of clients, and writes to disks.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Layout} from '../layout/layout.js' */
/** @import {Arrow} from '../layout/spans.js' */
/** @import {Frame} from './paint.js' */
import { isClientEvent } from '../../run/events.js';
import { diskOffset } from '../layout/layout.js';
import { overlapping } from '../layout/spans.js';
import { paintGlyph } from './glyphs.js';
import { circle, line } from './pen.js';

/** How far a message to the sender itself swings out to the left. */
const loopWidth = 24;

/** Messages that are still in flight end below the run, each copy a little lower. */
const overhangPerCopy = 8;
const inFlightTipRadius = 4;

const arrowStyle = { width: 1.3, chosenWidth: 3, headSize: 10, inFlightDash: [6, 5] };
const clientLinkStyle = { width: 0.8, chosenWidth: 2, headSize: 7, opacity: 0.75 };
const writeStyle = { width: 2, notDurableDash: [3, 3] };

/** How far a line stays away from the center of the symbol at its end. */
const gapAtSymbol = { clientLink: 8, write: 4 };

/**
 * Paints an arrow for each copy of a message.
 * @param {Frame} frame
 */
export function paintMessages(frame) {
  const { pen, pane, layout } = frame;

  for (const arrow of overlapping(layout.spans.arrows, frame)) {
    const { send } = arrow.message;
    const senderX = layout.nodeX(send.node);
    if (senderX === null) continue;

    const opacity = Math.min(pane.opacityOf(send), pane.opacityOf(arrow.end ?? send));
    pen.withOpacity(opacity, () => paintArrow(frame, arrow, senderX));
  }
}

/**
 * @param {Frame} frame
 * @param {Arrow} arrow
 * @param {number} senderX
 */
function paintArrow({ pen, pane, layout, targets }, arrow, senderX) {
  const { message, end, copy } = arrow;
  const from = { x: senderX, y: arrow.top };
  const overhang = end ? 0 : (copy + 1) * overhangPerCopy;
  const tip = { x: layout.arrowTipX(arrow, senderX), y: arrow.bottom + overhang };

  const isLoop = message.send.peer === message.send.node;
  const path = new Path2D();
  path.moveTo(from.x, from.y);
  if (isLoop) {
    path.bezierCurveTo(from.x - loopWidth, from.y, tip.x - loopWidth, tip.y, tip.x, tip.y);
  } else {
    path.lineTo(tip.x, tip.y);
  }

  const color = end?.kind === 'lose' ? 'red' : 'blue';
  const width = pane.isChosen(message.send, end) ? arrowStyle.chosenWidth : arrowStyle.width;
  pen.stroke(path, { color, width, dash: end ? [] : arrowStyle.inFlightDash });
  targets.push({ event: message.send, path });

  if (!end) {
    pen.stroke(circle(tip, inFlightTipRadius), { color, width });
  } else if (end.kind === 'lose') {
    paintGlyph(pen, 'lose', tip);
  } else {
    const origin = isLoop ? { x: tip.x - loopWidth, y: from.y } : from;
    pen.arrowhead(origin, tip, { color, size: arrowStyle.headSize });
  }
}

/**
 * Paints the thin arrows from a call to its node, and from the node's output to the result.
 * @param {Frame} frame
 */
export function paintClientLinks(frame) {
  const { pen, pane, layout, targets } = frame;

  for (const link of overlapping(layout.spans.clientLinks, frame)) {
    const fromX = endOfClientLink(layout, link.from);
    const toX = endOfClientLink(layout, link.to);
    if (fromX === null || toX === null) continue;

    const from = { x: fromX, y: link.top };
    const tip = { x: toX, y: link.bottom };
    const path = line(from, tip);
    targets.push({ event: link.from, path });

    const { headSize, opacity } = clientLinkStyle;
    const isChosen = pane.isChosen(link.from, link.to);
    const width = isChosen ? clientLinkStyle.chosenWidth : clientLinkStyle.width;

    const opacityOfEnds = Math.min(pane.opacityOf(link.from), pane.opacityOf(link.to));
    pen.withOpacity(opacity * opacityOfEnds, () => {
      pen.stroke(path, { color: 'green', width });
      pen.arrowhead(from, tip, { color: 'green', size: headSize });
    });
  }
}

/**
 * Returns where such an arrow touches a bar or a node's line, or null if that is hidden.
 * @param {Layout} layout
 * @param {RunEvent} event
 */
export function endOfClientLink(layout, event) {
  if (isClientEvent(event)) {
    const box = layout.boxOfOperationAt(event);
    return box && box.x + box.width;
  }

  const x = layout.nodeX(event.node);
  return x === null ? null : x - gapAtSymbol.clientLink;
}

/**
 * Paints a line for as long as each write is in flight. It is solid if the write becomes durable.
 * @param {Frame} frame
 */
export function paintWrites(frame) {
  const { pen, pane, layout } = frame;

  for (const { begin, fate, top, bottom } of overlapping(layout.spans.writes, frame)) {
    const nodeX = layout.nodeX(begin.node);
    if (nodeX === null) continue;

    const x = nodeX - diskOffset;
    const color = fate === 'lost' ? 'red' : 'purple';
    const dash = fate === 'durable' ? [] : writeStyle.notDurableDash;
    const path = line({ x, y: top + gapAtSymbol.write }, { x, y: bottom - gapAtSymbol.write });
    pen.withOpacity(pane.opacityOf(begin), () => {
      pen.stroke(path, { color, width: writeStyle.width, dash });
      if (fate === 'lost') paintGlyph(pen, 'lose', { x, y: bottom });
    });
  }
}
