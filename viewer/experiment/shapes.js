// The shapes from which an experiment draws its picture. Each function returns SVG markup, and its
// `style` is a list of classes from experiment.css, such as "hollow blue".

/** @typedef {[x: number, y: number]} Point */

/** The width of every picture, in the units of its coordinates. */
export const pictureWidth = 360;

const arrowheadLength = 11;
const arrowheadWidth = 10;
const cornerRadius = 4;

/** How far an arrow's shaft reaches into its head, so that there is no seam between them. */
const shaftOverlap = 3;

/**
 * Text is centered on its position, unless its style is "start" or "end".
 * @param {Point} position
 * @param {string | number} content
 * @param {string} [style]
 */
export function text([x, y], content, style = '') {
  const escaped = String(content).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<text x="${x}" y="${y}" class="${style}">${escaped}</text>`;
}

/**
 * A circle, which is filled unless its style is "hollow".
 * @param {Point} center
 * @param {number} radius
 * @param {string} [style]
 */
export function circle([x, y], radius, style = '') {
  return `<circle cx="${x}" cy="${y}" r="${radius}" class="${style}"/>`;
}

/**
 * A rectangle with rounded corners.
 * @param {{x: number, y: number, width: number, height: number}} bounds
 * @param {string} style
 */
export function box({ x, y, width, height }, style) {
  return `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="${cornerRadius}" class="${style}"/>`;
}

/**
 * Straight lines through the points.
 * @param {Point[]} points
 * @param {string} [style]
 */
export function polyline(points, style = '') {
  return `<polyline points="${points.join(' ')}" class="${style}"/>`;
}

/**
 * A straight line.
 * @param {Point} from
 * @param {Point} to
 * @param {string} [style]
 */
export function line(from, to, style = '') {
  return polyline([from, to], style);
}

/**
 * A straight line with a head at its end.
 * @param {Point} from
 * @param {Point} to
 * @param {number} margin the gap between each of these points and the arrow
 * @param {string} style
 */
export function arrow([fromX, fromY], [toX, toY], margin, style) {
  const length = Math.hypot(toX - fromX, toY - fromY);
  const unitX = (toX - fromX) / length;
  const unitY = (toY - fromY) / length;

  // Converts a distance along the arrow and one at right angles to it into a point.
  /** @type {(along: number, aside?: number) => Point} */
  const pointAt = (along, aside = 0) => [
    fromX + along * unitX - aside * unitY,
    fromY + along * unitY + aside * unitX,
  ];

  const tip = length - margin;
  const base = tip - arrowheadLength;
  const head = [
    pointAt(tip),
    pointAt(base, arrowheadWidth / 2),
    pointAt(base, -arrowheadWidth / 2),
  ];

  const shaft = line(pointAt(margin), pointAt(base + shaftOverlap), style);
  return `${shaft}<polygon points="${head.join(' ')}" class="${style}"/>`;
}
