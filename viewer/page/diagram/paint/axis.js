// Paints the time axis, which stays in place when the diagram scrolls sideways.

/** @import {Run} from '../../run/run.js' */
/** @import {Frame} from './paint.js' */
import { durationText, nanosecondsPerSecond } from '../../text/format.js';
import { breakHeight, rowHeight } from '../layout/rows.js';

const minLabelSpacing = 13;
const breakLabelX = 8;
const endLabelDrop = 8;

/** The distance from the end of a label to the right edge of the axis. */
export const axisPadding = 10;

/** A bar beside each label spans the rows of its instant. */
const instantBar = { offset: 5, width: 3, margin: 2 };

/**
 * Paints the axis over whatever has scrolled beneath it.
 * @param {Frame} frame
 */
export function paintAxis(frame) {
  const { pen, pane, layout, top, bottom } = frame;
  const { scrollLeft } = pane.scroller;

  pen.temporarily(() => {
    pen.context.translate(scrollLeft, 0);
    if (scrollLeft > 0) pen.fillRect('paper', 0, top, layout.lanes.axisWidth - 1, bottom - top);

    labelBreaks(frame);
    labelInstants(frame);
  });
}

/** @param {Frame} frame */
function labelBreaks(frame) {
  // A tour omits events, so we don't know that the nodes were idle.
  const suffix = frame.run.isTour ? '' : ' idle';

  for (const { y, duration } of frame.layout.rows.breaksBetween(frame.top, frame.bottom)) {
    const at = { x: breakLabelX, y: y + breakHeight / 2 };
    frame.pen.write(durationText(duration) + suffix, at, { color: 'quiet' });
  }
}

/** @param {Frame} frame */
function labelInstants({ pen, run, layout: { lanes, rows }, top, bottom }) {
  /**
   * @param {string} text
   * @param {number} y
   */
  const write = (text, y) => {
    pen.write(text, { x: lanes.axisWidth - axisPadding, y }, { color: 'quiet', align: 'right' });
  };

  let previousY = -Infinity;
  for (const instant of rows.instantsBetween(top, bottom)) {
    const { offset, width, margin } = instantBar;
    const height = instant.rowCount * rowHeight - 2 * margin;
    pen.fillRect('line', lanes.axisWidth - offset, instant.y + margin, width, height);

    const y = instant.y + rowHeight / 2;
    if (y - previousY < minLabelSpacing) continue;
    write(timeLabel(run, instant.at), y);
    previousY = y;
  }

  if (!run.isGame) write(`end, ${durationText(run.head.end)}`, rows.endY + endLabelDrop);
}

/**
 * A game counts moves, and its opening moves get no label.
 * @param {Run} run
 * @param {number} at
 */
function timeLabel(run, at) {
  if (run.isGame) return at >= 1 ? String(at) : '';

  // After the first second, neighboring labels need more digits to differ.
  const seconds = at / nanosecondsPerSecond;
  return seconds >= 1 ? `${seconds.toFixed(4)} s` : durationText(at);
}
