// Polls the job's state several times per second and updates the page.

import { find } from '../../../../viewer/experiment/dom.js';
import { showBrokers, showPartitions, showWorkers } from './cards.js';
import { showChart } from './chart.js';
import { drawLinks } from './links.js';
import { connectSlider, showLoad } from './load.js';
import { fetchState } from './server.js';

/** @import {State} from './server.js' */

const pollIntervalMs = 250;
const visibleEventCount = 4;

/** @param {State} state */
function showVerdict({ verdict }) {
  const box = find('#verdict');
  box.textContent = verdict?.text ?? '';
  box.classList.toggle('right', verdict?.isRight === true);
  box.classList.toggle('wrong', verdict?.isRight === false);
}

/** @param {State} state */
function showEvents({ events }) {
  const newestFirst = events.slice(-visibleEventCount).reverse();
  const items = newestFirst.map(({ at, text }) => {
    const item = document.createElement('li');
    item.textContent = `${at.toFixed(0)} s  ${text}`;
    return item;
  });
  find('#events').replaceChildren(...items);
}

/** @param {State} state */
function show(state) {
  showBrokers(state);
  showPartitions(state);
  showWorkers(state);
  drawLinks(state);

  showLoad(state);
  showChart(state);
  showVerdict(state);
  showEvents(state);
}

async function poll() {
  const state = await fetchState().catch(() => null);
  setTimeout(poll, pollIntervalMs);

  const problem = find('#problem');
  if (state) {
    problem.hidden = true;
    show(state);
  } else {
    problem.textContent = 'The job has ended. Start it again, and reload this page.';
    problem.hidden = false;
  }
}

connectSlider();
poll();
