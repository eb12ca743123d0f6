// Paints the strip at the top of the diagram, which names the columns and shows the current roles.

/** @import {Column} from '../layout/columns.js' */
/** @import {Frame} from './paint.js' */
import { isLeading, roleText } from '../../run/roles.js';
import { idText } from '../../text/names.js';
import { cutBandInset } from '../layout/lanes.js';
import { axisPadding } from './axis.js';
import { fonts } from './pen.js';
import { paintTag } from './roles.js';

export const headingHeight = 38;

const middleY = headingHeight / 2;
const upperLineY = 11;
const lowerLineY = 27;
const minWidthForCutsHeading = 40;
const gapBetweenHeadings = 10;

/** How far left of its column's first line a heading begins. */
const overhang = { client: 10, group: 18, node: 18 };

/**
 * Paints the strip, in the coordinates of the screen rather than those of the layout.
 * @param {Frame} frame
 */
export function paintHeadings(frame) {
  const { pen, pane, run, layout } = frame;
  const { width, axisWidth, cutsWidth } = layout.lanes;
  const style = { color: 'ink', font: fonts.bold };

  pen.fillRect('shade', 0, 0, width, headingHeight);
  pen.fillRect('line', 0, headingHeight - 1, width, 1);

  if (cutsWidth > minWidthForCutsHeading) {
    pen.write('cuts', { x: axisWidth + cutBandInset, y: middleY }, style);
  }
  for (const column of layout.columns) paintColumnHeading(frame, column);

  // Like the axis, its heading stays in place and covers the columns that scroll past.
  const { scrollLeft } = pane.scroller;
  const end = { x: scrollLeft + axisWidth - axisPadding, y: middleY };
  pen.fillRect('shade', scrollLeft, 0, axisWidth - 1, headingHeight - 1);
  pen.write(run.isGame ? 'move' : 'time', end, { ...style, color: 'quiet', align: 'right' });
}

/**
 * @param {Frame} frame
 * @param {Column} column
 */
function paintColumnHeading(frame, column) {
  const { pen, run, layout } = frame;
  const [lane] = column.lanes;
  const x = (layout.lanes.x(lane) ?? 0) - overhang[column.kind];
  const maxWidth = layout.lanes.widthOf(lane) - gapBetweenHeadings;

  // A game has the roles on its cards.
  const showsRoles = run.roles.length > 0 && !run.isGame;
  const y = showsRoles ? upperLineY : middleY;
  pen.write(column.name, { x, y }, { color: 'ink', font: fonts.bold, maxWidth });

  const tag = showsRoles ? currentRoleTag(frame, column) : undefined;
  if (tag) paintTag(pen, tag, { x, y: lowerLineY }, maxWidth);
}

/**
 * Describes a node's role, or a group's leaders, as of the top of the visible region.
 * @param {Frame} frame
 * @param {Column} column
 */
function currentRoleTag({ pane, run, layout }, { lanes }) {
  const y = pane.scroller.scrollTop;
  const current = layout.spans.roles.filter(({ top, bottom }) => top <= y && y < bottom);
  const own = current.filter(({ node }) => lanes.includes(run.laneOfNode(node)));

  const isGroup = lanes.length > 1;
  const shown = isGroup ? own.filter(isLeading) : own;
  if (shown.length === 0) return undefined;

  const [first] = shown;
  if (!isGroup) return { text: roleText(first), color: first.color };

  const texts = shown.map((role) => `${idText(role.node)}: ${roleText(role)}`);
  return { text: texts.join(', '), color: first.color };
}
