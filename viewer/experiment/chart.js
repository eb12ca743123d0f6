// A line chart of recent values, which scrolls to the left as new ones arrive.

import { line, polyline, text } from './shapes.js';

/** @import {Point} from './shapes.js' */

// The plot area, in the picture's coordinates. The labels of the axis end just to its left.
const left = 44;
const right = 352;
const height = 80;
const labelsRight = 38;

/** How many of each series' latest values fit in the chart. */
export const visibleValueCount = 30;
const valueSpacing = (right - left) / (visibleValueCount - 1);

/**
 * Returns the shapes of a chart.
 * @param {object} options
 * @param {number} options.top
 * @param {number} options.axisStep the vertical axis ends at a multiple of this
 * @param {{style: string, values: number[]}[]} options.series with the newest values last
 */
export function chart({ top, axisStep, series }) {
  const visible = series.map(({ style, values }) => ({
    style,
    values: values.slice(-visibleValueCount),
  }));

  const largest = Math.max(axisStep, ...visible.flatMap(({ values }) => values));
  const axisEnd = axisStep * Math.ceil(largest / axisStep);

  /** @param {number} value */
  const yOf = (value) => top + height * (1 - value / axisEnd);

  const shapes = [];
  for (const tick of [0, axisEnd / 2, axisEnd]) {
    const y = yOf(tick);
    shapes.push(line([left, y], [right, y], 'grid'), text([labelsRight, y], tick, 'end'));
  }

  for (const { style, values } of visible) {
    /** @type {Point[]} */
    const points = values.map((value, index) => {
      const age = values.length - 1 - index;
      return [right - valueSpacing * age, yOf(value)];
    });
    shapes.push(polyline(points, style));
  }
  return shapes;
}
