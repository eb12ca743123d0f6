// Paints a bar for each operation of a client.

/** @import {Operation} from '../../run/operations.js' */
/** @import {Bar} from '../layout/bars.js' */
/** @import {Frame} from './paint.js' */
import { labelOf, resultText } from '../../text/labels.js';
import { barMargin } from '../layout/bars.js';
import { overlapping } from '../layout/spans.js';
import { headingHeight } from './headings.js';
import { line, textDrop } from './pen.js';

/** @typedef {{x: number, width: number, tailX: number}} Box */

/** Outcomes differ in their outlines or end marks too, for readers who can't rely on color. */
const outlines = {
  ok: { color: 'green', width: 1.3, dash: [] },
  failed: { color: 'red', width: 2.4, dash: [] },
  unknown: { color: 'orange', width: 1.3, dash: [5, 4] },
  open: { color: 'orange', width: 1.3, dash: [5, 4] },
  unexplained: { color: 'red', width: 3, dash: [] },
};

const fillOpacity = 0.16;
const minWidthForText = { horizontal: 64, downward: 20 };
const minTextRoom = 24;
const textInset = 18;
const lineSpacing = 15;
const chosenOutlineWidth = 3;
const gapBelowHeadings = 12;
const gapBeforeReason = 14;

/** The room that text leaves free in a bar. Downward text starts below the symbol of the call. */
const horizontalMargin = { right: 4 };
const downwardMargin = { top: 9, right: 7, bottom: 19 };

/** A linearization point is a tick that ends in a badge with its number. */
const effectTick = { maxLength: 30, width: 2 };
const effectBadge = { height: 16, padding: 5, digitWidth: 6 };

/**
 * Returns the style that shows how an operation has ended.
 * @param {Operation} operation
 */
export function outlineOf({ outcome, whyUnexplained }) {
  return outlines[whyUnexplained ? 'unexplained' : outcome];
}

/**
 * Paints the bars that are in view, and makes them clickable.
 * @param {Frame} frame
 */
export function paintOperations(frame) {
  const { pen, pane, layout, targets } = frame;

  for (const bar of overlapping(layout.bars.all, frame)) {
    const box = layout.lanes.boxOf(bar);
    if (!box) continue;

    const { call, result } = bar.operation;
    const opacity = Math.max(pane.opacityOf(call), pane.opacityOf(result ?? call));
    pen.withOpacity(fillOpacity * opacity, () => fillBar(frame, bar, box));
    pen.withOpacity(opacity, () => {
      outlineBar(frame, bar, box);
      writeInBar(frame, bar, box);
      paintCheckerMarks(frame, bar, box);
    });

    const tail = line({ x: box.tailX, y: bar.top }, { x: box.tailX, y: bar.bottom });
    const path = result ? new Path2D() : tail;
    path.rect(box.x, bar.top, box.width, bar.bodyBottom - bar.top);
    targets.push({ event: call, path });
  }
}

/**
 * The bar of an operation without a result fades out.
 * @param {Frame} frame
 * @param {Bar} bar
 * @param {Box} box
 */
function fillBar({ pen }, { operation, top, bodyBottom }, { x, width }) {
  const color = pen.color(outlineOf(operation).color);
  const gradient = pen.context.createLinearGradient(0, top, 0, bodyBottom);
  gradient.addColorStop(0, color);
  gradient.addColorStop(1, operation.result ? color : pen.color('paper'));

  pen.context.fillStyle = gradient;
  pen.context.fillRect(x, top, width, bodyBottom - top);
}

/**
 * @param {Frame} frame
 * @param {Bar} bar
 * @param {Box} box
 */
function outlineBar(frame, { operation, top, bodyBottom, bottom }, { x, width, tailX }) {
  const { pen, pane } = frame;
  const { call, result } = operation;
  const outline = outlineOf(operation);
  const style = pane.isChosen(call, result) ? { ...outline, width: chosenOutlineWidth } : outline;
  const right = result ? x + width : tailX;

  for (const y of result ? [top, bottom] : [top]) {
    pen.stroke(line({ x, y }, { x: right, y }), style);
  }

  // A long dashed line is slow to draw, so we clip the sides and keep their dashes in phase.
  const visibleTop = Math.max(top, frame.top);
  pen.context.lineDashOffset = visibleTop - top;

  const bottomLeft = { x, y: bodyBottom };
  const bottomRight = { x: right, y: bottom };
  for (const end of [bottomLeft, bottomRight]) {
    const y = Math.min(end.y, frame.bottom);
    if (y > visibleTop) pen.stroke(line({ x: end.x, y: visibleTop }, { x: end.x, y }), style);
  }
}

/**
 * Labels the visible part of a bar with the call and the result.
 * @param {Frame} frame
 * @param {Bar} bar
 * @param {Box} box
 */
function writeInBar({ pen, layout, top }, { operation, bodyBottom }, box) {
  const call = labelOf(operation.call);
  const result = `→ ${resultText(operation)}`;
  const { color } = outlineOf(operation);
  const topOfView = top + headingHeight + gapBelowHeadings;
  const firstVisibleY = Math.max(layout.rows.y(operation.call), topOfView);

  if (box.width >= minWidthForText.horizontal) {
    const x = box.x + textInset;
    const y = Math.min(firstVisibleY, bodyBottom - barMargin - lineSpacing);
    const room = box.width - textInset - horizontalMargin.right;
    pen.write(pen.fit(call, room), { x, y }, { color: 'ink' });
    pen.write(pen.fit(result, room), { x, y: y + lineSpacing }, { color });
    return;
  }

  // In a narrow bar, the text runs downward.
  const y = firstVisibleY + downwardMargin.top;
  const room = bodyBottom - downwardMargin.bottom - y;
  if (box.width < minWidthForText.downward || room < minTextRoom) return;

  const preferredInset = Math.max(box.width / 2, textInset);
  const x = box.x + Math.min(preferredInset, box.width - downwardMargin.right);
  pen.writeDownward(pen.fit(`${call} ${result}`, room), { x, y }, { color });
}

/**
 * Paints the operation's numbered linearization point, or the reason why it has none.
 * @param {Frame} frame
 * @param {Bar} bar
 * @param {Box} box
 */
function paintCheckerMarks({ pen }, { operation, bottom, effectY: y }, box) {
  const { effect, whyUnexplained } = operation;
  const right = box.x + box.width;
  if (whyUnexplained) {
    pen.writeOutlined(whyUnexplained, { x: right + gapBeforeReason, y: bottom - barMargin }, 'red');
  }
  if (!effect || y === null) return;

  const tick = line({ x: Math.max(box.x, right - effectTick.maxLength), y }, { x: right, y });
  pen.stroke(tick, { color: 'purple', width: effectTick.width });

  const text = String(effect.number);
  const { height, padding, digitWidth } = effectBadge;
  const width = 2 * padding + digitWidth * text.length;
  const badge = new Path2D();
  badge.roundRect(right - width / 2, y - height / 2, width, height, height / 2);
  pen.fill(badge, 'purple');
  pen.write(text, { x: right, y: y + textDrop }, { color: 'paper', align: 'center' });
}
