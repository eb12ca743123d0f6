// Paints the symbols of events, which viewer/picture/glyphs.cc defines.

/** @import {Point} from '../../util/geometry.js' */
/** @import {Pen} from './pen.js' */
import { glyphs } from './glyph_table.js';

/** @typedef {keyof typeof glyphs} GlyphName the kind of an event, or the outcome of a result */

/**
 * Paints a symbol, hiding whatever is inside its outline.
 * @param {Pen} pen
 * @param {GlyphName} name
 * @param {Point} center
 */
export function paintGlyph(pen, name, { x, y }) {
  const { color, outline, area, lines, lineWidth } = glyphs[name];

  pen.temporarily(() => {
    pen.context.translate(x, y);
    pen.context.lineCap = 'round';
    pen.fill(new Path2D(outline), 'paper');
    pen.fill(new Path2D(area), color);
    pen.stroke(new Path2D(outline + lines), { color, width: lineWidth });
  });
}

/**
 * Returns the color of the text beside a symbol.
 * @param {GlyphName} name
 */
export function labelColorOf(name) {
  return glyphs[name].labelColor;
}
