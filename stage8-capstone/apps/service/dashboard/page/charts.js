// Plots the last minute of traffic and latency, with a mark for each action.

import { find, svgElement } from '../../../../../viewer/experiment/dom.js';
import { formatDuration } from './format.js';

/** @import {Sample, State} from './state.js' */

/**
 * @typedef {object} Series
 * @property {string} className
 * @property {'rate' | 'goodput' | 'p99'} metric
 *
 * @typedef {object} Scale
 * @property {number} width in pixels
 * @property {number} height
 * @property {(index: number) => number} xOf
 * @property {(value: number) => number} yOf
 */

const visibleSeconds = 60;
const minAxisEnd = 10;

// The labels go in a strip above the plot. These are in pixels.
const plotTop = 14;
const labelY = plotTop - 3;
const markLabelWidth = 110;
const axisLabelWidth = 45;

/**
 * Rounds up coarsely, so that the scale rarely changes.
 * @param {number} value
 */
function roundUp(value) {
  const powerOfTen = 10 ** Math.floor(Math.log10(value));
  const factor = [1, 1.5, 2, 3, 5, 7].find((each) => each * powerOfTen >= value) ?? 10;
  return factor * powerOfTen;
}

/**
 * Draws a line, and shades the area below it.
 * @param {string} className
 * @param {number[]} values
 * @param {Scale} scale
 */
function drawSeries(className, values, { width, height, xOf, yOf }) {
  const line = values.map((value, index) => `${xOf(index)},${yOf(value)}`).join('L');
  const area = `M${xOf(0)},${height}L${line}L${width},${height}`;

  return svgElement(
    'g',
    { class: className },
    svgElement('path', { class: 'area', d: area }),
    svgElement('path', { class: 'line', d: `M${line}` }),
  );
}

/**
 * @param {Sample[]} history
 * @param {Scale} scale
 */
function drawMarks(history, { height, xOf }) {
  const marks = history
    .map((sample, index) => ({ action: sample.mark, x: xOf(index) }))
    .filter(({ action }) => action !== '');

  const shapes = [];
  for (const [index, { action, x }] of marks.entries()) {
    shapes.push(svgElement('path', { class: 'mark', d: `M${x},${plotTop}V${height}` }));

    // A label extends to the left of its mark. If two would overlap, the later one wins.
    const nextX = marks.at(index + 1)?.x ?? Infinity;
    const hasRoom = x - markLabelWidth >= axisLabelWidth && nextX - x >= markLabelWidth;
    if (hasRoom) shapes.push(svgElement('text', { x, y: labelY, 'text-anchor': 'end' }, action));
  }
  return shapes;
}

/**
 * @param {Element} svg
 * @param {object} content
 * @param {Sample[]} content.history
 * @param {Series[]} content.series from back to front
 * @param {(value: number) => string} content.formatValue
 */
function drawChart(svg, { history, series, formatValue }) {
  /** @param {Series} each */
  const valuesOf = ({ metric }) => history.map(({ numbers }) => numbers[metric] ?? 0);
  const axisEnd = roundUp(Math.max(minAxisEnd, ...series.flatMap(valuesOf)));

  const { clientWidth: width, clientHeight: height } = svg;
  const newestIndex = history.length - 1;

  /** @type {Scale} */
  const scale = {
    width,
    height,
    xOf: (index) => width * (1 - (newestIndex - index) / (visibleSeconds - 1)),
    yOf: (value) => height - ((height - plotTop) * value) / axisEnd,
  };

  svg.replaceChildren(
    svgElement('path', { class: 'ceiling', d: `M0,${plotTop}H${width}` }),
    ...series.map((each) => drawSeries(each.className, valuesOf(each), scale)),
    svgElement('text', { y: labelY }, formatValue(axisEnd)),
    ...drawMarks(history, scale),
  );
}

/** @param {Sample} latest */
function showCaptions({ numbers, isFromCrowd }) {
  const { rate, goodput = 0, p99 } = numbers;

  /** @param {number} value */
  const ifMeasured = (value) => (rate === undefined ? '–' : String(value));

  find('#vantage').textContent = isFromCrowd ? 'the crowd’s requests' : 'forwarded requests';
  find('#offered').textContent = ifMeasured(rate ?? 0);
  find('#goodput').textContent = ifMeasured(goodput);
  find('#failed').textContent = ifMeasured((rate ?? 0) - goodput);
  find('#p99').textContent = p99 ? formatDuration(p99) : '–';
}

/** @param {State} state */
export function showCharts({ history, isCrowdStarved }) {
  find('#starved').hidden = !isCrowdStarved;

  const latest = history.at(-1);
  if (!latest) return;
  showCaptions(latest);

  // Goodput covers part of the area of all requests, so what remains visible has failed.
  drawChart(find('#rates'), {
    history,
    series: [
      { className: 'bad', metric: 'rate' },
      { className: 'good', metric: 'goodput' },
    ],
    formatValue: (rate) => `${rate}/s`,
  });

  drawChart(find('#waits'), {
    history,
    series: [{ className: 'latency', metric: 'p99' }],
    formatValue: formatDuration,
  });
}
