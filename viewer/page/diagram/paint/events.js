// Paints each event's symbol, its label, and the rings that mark it.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Run} from '../../run/run.js' */
/** @import {Point} from '../../util/geometry.js' */
/** @import {GlyphName} from './glyphs.js' */
/** @import {Frame} from './paint.js' */
/** @import {Pen} from './pen.js' */
import { isLinkChange } from '../../run/events.js';
import { paintLabel } from './event_labels.js';
import { paintGlyph } from './glyphs.js';
import { circle, fonts, line } from './pen.js';

const rings = {
  unmatched: { radius: 8, color: 'yellow', width: 2.5 },
  found: { radius: 8, color: 'purple', width: 2 },
  witness: { radius: 10, color: 'red', width: 3 },
  captioned: { radius: 10, color: 'purple', width: 3 },
  chosen: { radius: 12, color: 'ink', width: 2 },
};

const targetRadius = 8;

/** In a tour, a disc to the left of an event has the number of its caption. */
const captionBadge = { offset: 24, radius: 9 };

/**
 * Paints the events that are in view.
 * @param {Frame} frame
 */
export function paintEvents(frame) {
  const { layout, top, bottom } = frame;

  for (const instant of layout.rows.instantsBetween(top, bottom)) {
    for (const event of instant.events) {
      const x = layout.eventX(event);
      const y = layout.rows.y(event);
      if (x !== null && top <= y && y <= bottom) paintEvent(frame, event, instant.events, { x, y });
    }
  }
}

/**
 * @param {Frame} frame
 * @param {RunEvent} event
 * @param {RunEvent[]} simultaneous
 * @param {Point} center
 */
function paintEvent(frame, event, simultaneous, center) {
  const { pen, pane, run, targets } = frame;
  const { x, y } = center;

  // A cut already has its band, and a loss the cross at the end of its arrow.
  const needsSymbol = !isLinkChange(event) && event.kind !== 'lose';
  pen.withOpacity(pane.opacityOf(event), () => {
    if (needsSymbol) {
      paintGlyph(pen, glyphNameOf(run, event), center);
      paintLabel(frame, event, simultaneous, center);
    }
    paintRings(frame, event, center);
  });

  if (isLinkChange(event)) return;
  targets.push({ event, path: line({ x: x - targetRadius, y }, { x: x + targetRadius, y }) });
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @returns {GlyphName}
 */
function glyphNameOf(run, event) {
  if (event.kind !== 'result') return event.kind;

  const outcome = run.operationOf.get(event)?.outcome;
  return outcome === 'ok' || outcome === 'failed' ? outcome : 'unknown';
}

/**
 * @param {Frame} frame
 * @param {RunEvent} event
 * @param {Point} center
 */
function paintRings({ pen, pane, run }, event, center) {
  /** @param {typeof rings.chosen} ring */
  const paintRing = (ring) => pen.stroke(circle(center, ring.radius), ring);

  if (pane.unmatched.has(event)) paintRing(rings.unmatched);
  if (run.witnesses.includes(event)) paintRing(run.isTour ? rings.captioned : rings.witness);
  if (pane.found.has(event)) paintRing(rings.found);
  if (pane.chosen === event) paintRing(rings.chosen);

  if (run.isTour && run.witnesses.includes(event)) {
    paintCaptionNumber(pen, run.witnesses.indexOf(event) + 1, center);
  }
}

/**
 * @param {Pen} pen
 * @param {number} captionNumber
 * @param {Point} center of the event's symbol
 */
function paintCaptionNumber(pen, captionNumber, center) {
  const badge = { x: center.x - captionBadge.offset, y: center.y };
  pen.fill(circle(badge, captionBadge.radius), 'purple');
  pen.write(String(captionNumber), badge, { color: 'paper', font: fonts.bold, align: 'center' });
}
