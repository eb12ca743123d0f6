// The slider that sets the load, and the plots that show how the lag and the workers respond.

import { find } from '../../../../viewer/experiment/dom.js';
import { formatCount } from './format.js';
import { setRate } from './server.js';

/** @import {Sample, State} from './server.js' */

/** @type {{name: keyof Sample, minAxisEnd: number}[]} */
const plots = [
  { name: 'load', minAxisEnd: 2500 },
  { name: 'lag', minAxisEnd: 2500 },
  { name: 'workers', minAxisEnd: 4 },
];
const minVisibleSeconds = 70;

/** @type {number | undefined} the server's rate at the previous update */
let previousRate;

/** @returns {HTMLInputElement} */
function findSlider() {
  return find('#load input');
}

function showSliderValue() {
  find('#load output').textContent = formatCount(findSlider().valueAsNumber);
}

/** Makes the slider set the source's rate when the user releases it. */
export function connectSlider() {
  const slider = findSlider();
  slider.addEventListener('input', showSliderValue);
  slider.addEventListener('change', () => setRate(slider.valueAsNumber));
}

/** @param {State} state */
function updateSlider({ rate, verdict }) {
  const slider = findSlider();
  slider.disabled = verdict !== undefined;

  // The user might be dragging the slider, so we move it only when the rate has changed.
  if (rate !== previousRate) {
    previousRate = rate;
    slider.valueAsNumber = rate;
    showSliderValue();
  }
}

/**
 * Draws a step chart, in which each second is one unit wide and the axis is one unit high.
 * @param {HTMLElement} row
 * @param {number[]} values
 * @param {number} minAxisEnd
 */
function showPlot(row, values, minAxisEnd) {
  const axisEnd = Math.max(minAxisEnd, ...values);
  const steps = values.map((value, second) => `V${1 - value / axisEnd}H${second + 1}`);
  const width = Math.max(minVisibleSeconds, values.length);

  find('svg', row).setAttribute('viewBox', `0 0 ${width} 1`);
  find('path', row).setAttribute('d', `M0,1${steps.join('')}V1`);

  const latest = values.at(-1) ?? 0;
  find('b', row).textContent = formatCount(Math.round(latest));
}

/**
 * Updates the slider and the plots.
 * @param {State} state
 */
export function showLoad(state) {
  updateSlider(state);
  find('#capacity').textContent = formatCount(state.capacity);

  for (const { name, minAxisEnd } of plots) {
    const values = state.samples.map((sample) => sample[name]);
    showPlot(find(`#plot-${name}`), values, minAxisEnd);
  }
}
