// Paints what lies behind the events: breaks in time, the nodes' lines, outages and cut links.

/** @import {Frame} from './paint.js' */
/** @import {Pen} from './pen.js' */
import { element } from '../../util/dom.js';
import { cutBandInset, cutBandSpacing, memberSpacing } from '../layout/lanes.js';
import { breakHeight, rowHeight } from '../layout/rows.js';
import { overlapping } from '../layout/spans.js';
import { headingHeight } from './headings.js';
import { contextOf, line } from './pen.js';

const outageWidth = 40;
const cutBandWidth = 16;
const cutLabel = { minHeight: 60, topMargin: 6, bottomMargin: 2 };
const divergenceLabelMargin = 8;
const opacities = { pause: 0.3, cut: 0.22 };
const nodeLineStyle = { color: 'line', width: 1.5 };
const cutEdgeStyle = { color: 'red', width: 1, dash: [2, 4] };

/** A square with a diagonal, and the bits of its neighbors' diagonals that reach its corners. */
const hatchTile = { size: 8, path: 'M0 8L8 0M-2 2L2-2M6 10L10 6' };

/** One tooth of the torn edge of a break. */
const zigzag = { path: 'l6 4 6-4', width: 12, height: 4 };

/** The distance from the top and bottom of a break to the middle of its torn edges. */
const breakMargin = 5;

/**
 * Paints each break in time as a gray strip with torn edges.
 * @param {Frame} frame
 */
export function paintBreaks(frame) {
  const { pen, layout } = frame;
  const { width } = layout.lanes;
  const tornEdge = zigzag.path.repeat(width / zigzag.width + 1);

  for (const { y } of layout.rows.breaksBetween(frame.top, frame.bottom)) {
    const top = y + breakMargin;
    const bottom = y + breakHeight - breakMargin;
    pen.fillRect('shade', 0, top, width, bottom - top);

    for (const middleY of [top, bottom]) {
      const edgeY = middleY - zigzag.height / 2;
      pen.stroke(new Path2D(`M0 ${edgeY}${tornEdge}`), { color: 'faint', width: 1 });
    }
  }
}

/**
 * Paints the vertical line of each node and client.
 * @param {Frame} frame
 */
export function paintLines({ pen, layout: { lanes, rows }, top, bottom }) {
  for (const lane of lanes.order) {
    const x = lanes.x(lane) ?? 0;
    const path = line({ x, y: Math.max(0, top) }, { x, y: Math.min(bottom, rows.endY) });
    pen.stroke(path, nodeLineStyle);
  }
}

/**
 * Hatches a node's line while it is down, and tints it while it is paused.
 * @param {Frame} frame
 */
export function paintOutages(frame) {
  const { pen, run, layout } = frame;

  for (const outage of overlapping(layout.spans.outages, frame)) {
    const x = layout.nodeX(outage.node);
    if (x === null) continue;

    const isInGroup = layout.lanes.columnOf(run.laneOfNode(outage.node))?.kind === 'group';
    const width = isInGroup ? memberSpacing : outageWidth;
    const top = Math.max(outage.top, frame.top);
    const height = Math.min(outage.bottom, frame.bottom) - top;

    if (outage.is_down) {
      pen.fillRect('paper', x - 1, top, 2, height); // erases the line
      pen.context.fillStyle = hatching(pen);
      pen.context.fillRect(x - width / 2, top, width, height);
    } else {
      pen.withOpacity(opacities.pause, () =>
        pen.fillRect('yellow', x - width / 2, top, width, height),
      );
    }
  }
}

/**
 * Paints a band in the margin for each cut, and a dotted line across the diagram at either end.
 * @param {Frame} frame
 */
export function paintCuts(frame) {
  const { pen, layout } = frame;
  const { lanes, rows } = layout;
  const bands = layout.cutBands.map((band) => {
    return { ...band, top: rows.y(band.cut), bottom: rows.y(band.heal) };
  });

  for (const { top, bottom, slot, label } of overlapping(bands, frame)) {
    const x = lanes.axisWidth + cutBandInset + slot * cutBandSpacing;
    pen.withOpacity(opacities.cut, () => pen.fillRect('red', x, top, cutBandWidth, bottom - top));
    for (const y of [top, bottom]) {
      pen.stroke(line({ x, y }, { x: lanes.width, y }), cutEdgeStyle);
    }

    // The label stays in view while the band scrolls by.
    const labelTop = Math.max(top, frame.top + headingHeight);
    if (bottom - labelTop < cutLabel.minHeight) continue;

    const start = { x: x + cutBandWidth / 2, y: labelTop + cutLabel.topMargin };
    const maxWidth = bottom - cutLabel.bottomMargin - start.y;
    pen.writeDownward(`cut ${label}`, start, { color: 'ink', maxWidth });
  }
}

/**
 * Paints the end of the run and, when two runs are compared, the point at which they diverge.
 * @param {Frame} frame
 */
export function paintEnd({ pen, pane, run, layout: { lanes, rows } }) {
  pen.fillRect('quiet', lanes.axisWidth, rows.endY, lanes.width, 1);
  if (pane.divergence === null) return;

  const y = rows.y(run.events[pane.divergence]) - rowHeight / 2;
  pen.fillRect('red', 0, y - 1, lanes.width, 2);

  const end = { x: lanes.width - divergenceLabelMargin, y: y - divergenceLabelMargin };
  pen.write('first difference', end, { color: 'red', align: 'right' });
}

/** @param {Pen} pen */
function hatching(pen) {
  const tile = element('canvas', { width: hatchTile.size, height: hatchTile.size });
  const context = contextOf(tile);
  context.strokeStyle = pen.color('faint');
  context.stroke(new Path2D(hatchTile.path));
  return pen.context.createPattern(tile, 'repeat') ?? pen.color('faint');
}
