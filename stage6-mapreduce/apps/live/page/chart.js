// Draws one bar per minute. The outline shows the lines sent, and the fill the lines counted.

import { find, findAll, instantiate } from '../../../../viewer/experiment/dom.js';
import { formatCount } from './format.js';

/** @import {Counts, Minute, State} from './server.js' */

const minColumnCount = 10;
const minAxisEnd = 100;

/**
 * Returns the number of lines that are included in a result.
 * @param {Counts} counts
 */
function countedLines({ onTime, late, tooLate }) {
  return onTime + late + tooLate;
}

/**
 * Returns the number of lines that workers have read but not yet included in a result.
 * @param {Counts} counts
 */
function openLines(counts) {
  return Math.max(0, counts.seen - countedLines(counts));
}

/**
 * Rounds up to a number such as 150, 200 or 250, so that the scale rarely changes.
 * @param {number} value
 */
function roundUp(value) {
  const powerOfTen = 10 ** Math.floor(Math.log10(value));
  const step = powerOfTen / 2;
  return Math.ceil(value / step) * step;
}

/**
 * @param {HTMLElement} column
 * @param {Minute} minute
 * @param {number} axisEnd the number of lines in a bar of full height
 */
function showMinute(column, minute, axisEnd) {
  const { name, sent, onTime, late, tooLate } = minute;
  const counted = countedLines(minute);
  const open = openLines(minute);

  find('span', column).textContent = name;
  find('b', column).textContent = counted > 0 ? formatCount(counted) : '';
  find('.bar', column).style.height = `${(100 * sent) / axisEnd}%`;

  // The segments share the bar with an empty part, which stands for the unread lines.
  for (const [className, count] of Object.entries({ onTime, late, tooLate, open })) {
    find(`.${className}`, column).style.flexGrow = String(count);
  }
  const unread = Math.max(0, sent - counted - open);
  column.style.setProperty('--rest', String(unread));
}

/**
 * @param {State} state
 * @param {number} columnCount
 */
function showWatermark({ minutes, watermark }, columnCount) {
  const minutesPassed = minutes.reduce((sum, { passed }) => sum + passed, 0);

  const line = find('#watermark');
  line.hidden = minutesPassed === 0 || minutesPassed === minutes.length;
  line.style.left = `${(100 * minutesPassed) / columnCount}%`;
  find('span', line).textContent = `watermark ${watermark}`;
}

/** @param {State} state */
function showCaption({ totals, checkpoint }) {
  const { sent, onTime, late, tooLate } = totals;
  const open = openLines(totals);

  for (const [name, count] of Object.entries({ sent, open, onTime, late, tooLate })) {
    find(`figcaption [data-is=${name}]`).textContent = formatCount(count);
  }
  find('#checkpoint').textContent = checkpoint ? `checkpoint ${checkpoint} is complete` : '';
}

/**
 * Updates the bars, the watermark and the totals below them.
 * @param {State} state
 */
export function showChart(state) {
  const { minutes } = state;
  const columnCount = Math.max(minColumnCount, minutes.length);
  const axisEnd = roundUp(Math.max(minAxisEnd, ...minutes.map(({ sent }) => sent)));

  const chart = find('#minutes');
  chart.style.setProperty('--columns', String(columnCount));

  const columns = findAll('.minute', chart);
  for (const [index, minute] of minutes.entries()) {
    const column = columns.at(index) ?? chart.appendChild(instantiate('minute'));
    showMinute(column, minute, axisEnd);
  }

  showWatermark(state, columnCount);
  showCaption(state);
}
