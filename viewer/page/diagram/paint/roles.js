// Paints the nodes' roles as colored bands on their lines, with a tag at each change.

/** @import {Point} from '../../util/geometry.js' */
/** @import {Frame} from './paint.js' */
/** @import {Pen} from './pen.js' */
import { isNotable, roleText, strongColor } from '../../run/roles.js';
import { rowHeight } from '../layout/rows.js';
import { overlapping } from '../layout/spans.js';
import { fonts, textDrop } from './pen.js';

/** The widths tell the roles apart for readers who can't rely on color. */
const bandWidth = { notable: 7, ordinary: 3 };
const bandOpacity = 0.6;

const tag = { height: 15, padding: 4, cornerRadius: 4, minRoom: 76 };

/** A tag sits between two nodes' lines, at these distances from its own and from the next. */
const tagGap = { left: 10, right: 26 };

/**
 * Paints a band over a node's line for as long as it has a role.
 * @param {Frame} frame
 */
export function paintRoles(frame) {
  const { pen, layout } = frame;

  for (const role of overlapping(layout.spans.roles, frame)) {
    const x = layout.nodeX(role.node);
    if (x === null || role.name === '') continue;

    const width = isNotable(role) ? bandWidth.notable : bandWidth.ordinary;
    const top = Math.max(role.top, frame.top);
    const height = Math.min(role.bottom, frame.bottom) - top;
    pen.withOpacity(bandOpacity, () => pen.fillRect(role.color, x - width / 2, top, width, height));
  }
}

/**
 * Paints a tag below each event at which a role begins.
 * @param {Frame} frame
 */
export function paintRoleChanges(frame) {
  const { pen, run, layout } = frame;
  const { lanes, rows } = layout;
  const room = Math.max(lanes.nodeWidth - tagGap.left - tagGap.right, tag.minRoom);

  for (const role of overlapping(layout.spans.roles, frame)) {
    const edges = lanes.edgesOf(run.laneOfNode(role.node));
    if (!edges || !rows.isShown(run.events[role.from])) continue;

    const x = Math.min(edges.right + tagGap.left, lanes.width - room);
    const at = { x, y: role.top + rowHeight };
    paintTag(pen, { text: roleText(role), color: role.color }, at, room);
  }
}

/**
 * Paints a text in a colored box, squeezing it if it needs more than `room`.
 * @param {Pen} pen
 * @param {{text: string, color: string}} content
 * @param {Point} at the middle of the left edge
 * @param {number} room
 */
export function paintTag(pen, { text, color }, { x, y }, room) {
  const maxWidth = Math.min(pen.measure(text, fonts.small), room - 2 * tag.padding);

  const width = maxWidth + 2 * tag.padding;
  const outline = new Path2D();
  outline.roundRect(x, y - tag.height / 2, width, tag.height, tag.cornerRadius);
  pen.fill(outline, strongColor(color));

  const start = { x: x + tag.padding, y: y + textDrop };
  pen.write(text, start, { color: 'paper', font: fonts.small, maxWidth });
}
