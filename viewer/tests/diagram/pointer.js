// Points at things in a diagram.

/** @import {Pane} from '../../page/diagram/pane.js' */
/** @import {RunEvent} from '../../page/run/events.js' */
import { headingHeight } from '../../page/diagram/paint/headings.js';
import { assert } from '../support/report.js';

/**
 * Clicks a point of the diagram, after painting it so that its shapes can be hit.
 * @param {Pane} pane
 * @param {number | null | undefined} x
 * @param {number} y a position in the layout, regardless of scrolling
 */
export function clickAt(pane, x, y) {
  pane.paintNow();

  const { left, top } = pane.canvas.getBoundingClientRect();
  const clientX = left + (x ?? 0);
  const clientY = top + y - pane.scroller.scrollTop + headingHeight;
  pane.canvas.dispatchEvent(new MouseEvent('click', { clientX, clientY, bubbles: true }));
}

/**
 * Asserts that the reader can see the event's row without scrolling.
 * @param {Pane} pane
 * @param {RunEvent | undefined} event
 */
export function assertInView({ layout, scroller }, event) {
  const y = layout.rows.y(event) - scroller.scrollTop;
  assert(y > 0 && y < scroller.clientHeight, `it is at ${y} of ${scroller.clientHeight}`);
}

/**
 * Asserts that this event, or no event for null, is selected.
 * @param {Pane} pane
 * @param {RunEvent | null | undefined} event
 */
export function assertChosen({ chosen }, event) {
  assert(
    chosen === event,
    `the index of the chosen event is ${chosen?.index}, not ${event?.index}`,
  );
}
