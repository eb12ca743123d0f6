// Paints the visible part of a pane, so the cost of a frame hardly depends on the run's length.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Run} from '../../run/run.js' */
/** @import {Layout} from '../layout/layout.js' */
/** @import {Pane} from '../pane.js' */
import { paintAxis } from './axis.js';
import { paintBreaks, paintCuts, paintEnd, paintLines, paintOutages } from './background.js';
import { paintEvents } from './events.js';
import { headingHeight, paintHeadings } from './headings.js';
import { paintClientLinks, paintMessages, paintWrites } from './messages.js';
import { paintOperations } from './operations.js';
import { Pen } from './pen.js';
import { paintRoleChanges, paintRoles } from './roles.js';

/** @typedef {{event: RunEvent, path: Path2D}} Target a shape that selects an event when clicked */

/**
 * What every painter gets. Vertical positions are those of the layout, regardless of scrolling.
 * @typedef {object} Frame
 * @property {Pen} pen
 * @property {Pane} pane
 * @property {Run} run
 * @property {Layout} layout
 * @property {number} top the first visible position, which is hidden behind the headings
 * @property {number} bottom
 * @property {Target[]} targets painters add to these; later ones are on top
 */

/** From the bottom layer to the top one. */
const painters = [
  paintBreaks,
  paintLines,
  paintRoles,
  paintOutages,
  paintCuts,
  paintOperations,
  paintClientLinks,
  paintMessages,
  paintWrites,
  paintRoleChanges,
  paintEvents,
  paintEnd,
  paintAxis,
];

/**
 * Returns what can be clicked in the new picture.
 * @param {Pane} pane
 */
export function paint(pane) {
  const { run, layout } = pane;
  const { scrollTop, clientHeight } = pane.scroller;
  const pen = new Pen(pane.canvas, layout.lanes.width, clientHeight);
  const top = scrollTop - headingHeight;
  /** @type {Frame} */
  const frame = { pen, pane, run, layout, top, bottom: scrollTop + clientHeight, targets: [] };

  pen.fillRect('paper', 0, 0, layout.lanes.width, clientHeight);
  pen.temporarily(() => {
    pen.context.translate(0, -top);
    for (const painter of painters) painter(frame);
  });
  paintHeadings(frame);

  return frame.targets;
}
