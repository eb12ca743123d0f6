// Polls the service's state once a second and renders it.

import { find } from '../../../../../viewer/experiment/dom.js';
import { act, actionEvents } from './actions.js';
import { showBooks } from './books.js';
import { showCards } from './cards.js';
import { showCharts } from './charts.js';
import { connectControls, showControls } from './controls.js';
import { connectCrowdButtons, showCrowd } from './crowd.js';
import { connectHall, showHall } from './hall.js';
import { drawLines } from './lines.js';
import { connectNight, showNight } from './night.js';
import { showProblems } from './problems.js';
import { showPurchase } from './purchase.js';
import { showRaft } from './raft.js';
import { showRing } from './ring.js';
import { connectScaling, showScaling } from './scaling.js';
import { showShards } from './shards.js';
import { showStages } from './stages.js';
import { fetchState } from './state.js';
import { showLostContact, showVerdict } from './verdict.js';

/** @import {State} from './state.js' */

const pollIntervalMs = 1000;
const pollTimeoutMs = 5000;

let isPolling = false;

/** @param {State} state */
function show(state) {
  document.body.classList.toggle('watching', !state.startsServers);
  const shopUrl = `http://${location.hostname}:${state.port}/`;
  find('#shop').setAttribute('href', shopUrl);
  find('#traces').hidden = !state.hasTracing;

  showStages(state);
  showCrowd(state);
  showNight(state);
  showHall(state, shopUrl);
  showVerdict(state);
  showProblems(state);

  showRing(state);
  showRaft(state);
  showPurchase(state);
  showBooks(state);

  // The order matters: cards go into the groups' boxes, and lines depend on where the cards are.
  showScaling(state);
  if (state.store) showShards(state.store);
  showCards(state);
  showControls(state);
  drawLines(state);
  showCharts(state);
}

async function refresh() {
  // Overlapping polls would pile up at a slow server, and could complete out of order.
  if (isPolling) return;

  isPolling = true;
  const state = await fetchState(pollTimeoutMs);
  isPolling = false;

  document.body.classList.toggle('stale', state === null);
  if (state) {
    show(state);
  } else {
    showLostContact();
  }
}

connectCrowdButtons();
connectNight();
connectHall();
connectScaling();
connectControls();
find('#add-group').addEventListener('click', () => act('add', 'groups'));
find('#kill-dashboard').addEventListener('click', () => act('kill', 'dashboard'));

actionEvents.addEventListener('done', refresh);
addEventListener('resize', refresh);
setInterval(refresh, pollIntervalMs);
refresh();
