// Polls the service's state once a second and renders it.

import { act, actionEvents } from './actions.js';
import { showBooks } from './books.js';
import { showCards } from './cards.js';
import { showCharts } from './charts.js';
import { showCrowd } from './crowd.js';
import { find, findAll } from './dom.js';
import { showHall } from './hall.js';
import { drawLines } from './lines.js';
import { showAlerts, showError, showProblems } from './problems.js';
import { showPurchase } from './purchase.js';
import { showShards } from './shards.js';
import { showStages } from './stages.js';
import { fetchState } from './state.js';

/** @import {State} from './state.js' */

const pollIntervalMs = 1000;
const pollTimeoutMs = 5000;

let isPolling = false;

/** @type {HTMLInputElement} */
const autoscaleSwitch = find('#scaling');

/** @param {State} state */
function show(state) {
  showProblems(state);
  showAlerts(state);
  showStages(state);
  showCrowd(state);

  const shopUrl = `http://${location.hostname}:${state.port}/`;
  find('#shop').setAttribute('href', shopUrl);
  showHall(state.hall, shopUrl);
  showPurchase(state);
  showBooks(state);

  autoscaleSwitch.checked = state.isScaling;
  document.body.classList.toggle('watching', !state.startsServers);

  // The order matters: cards go into the groups' boxes, and lines depend on where the cards are.
  if (state.store) showShards(state.store);
  showCards(state);
  drawLines(state);
  showCharts(state);
}

async function refresh() {
  // Overlapping polls would pile up at a slow server, and could complete out of order.
  if (isPolling) return;

  isPolling = true;
  const state = await fetchState(pollTimeoutMs).catch(() => null);
  isPolling = false;

  if (state) {
    show(state);
  } else {
    showError(
      "The dashboard doesn't respond. If you have killed only the dashboard, " +
        'the shop is still open.',
    );
  }
}

function connectControls() {
  autoscaleSwitch.addEventListener('change', () => {
    act('scale', autoscaleSwitch.checked ? 'on' : 'off');
  });

  for (const button of findAll('[data-tier]')) {
    const { tier = '' } = button.dataset;
    button.addEventListener('click', () => act('add', tier));
  }

  find('#kill-dashboard').addEventListener('click', () => act('kill', 'dashboard'));
}

connectControls();
actionEvents.addEventListener('done', refresh);
addEventListener('resize', refresh);
setInterval(refresh, pollIntervalMs);
refresh();
