// The panel with the details and controls of the selected server. It is docked to the bottom of the
// window, so that it neither moves the cards nor hides the chart.

import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';
import { conditionOf } from './condition.js';
import { createFaultButtons, updateFaultButtons } from './faults.js';
import { formatDuration } from './format.js';
import { jobOf } from './tiers.js';

/** @import {Server, State} from './state.js' */

/** The name of the selected server, or an empty string. */
let selected = '';

/** @type {State | null} lets us respond to a selection without waiting for the next poll */
let latestState = null;

/** @returns {HTMLSelectElement} */
function algorithmMenu() {
  return find('#controls select');
}

/** @param {Server} server */
function describeTraffic({ numbers: { p50, p99, inProgress } }) {
  const facts = [];
  if (p50 !== undefined) facts.push(`p50 ${formatDuration(p50)}`);
  if (p99 !== undefined) facts.push(`p99 ${formatDuration(p99)}`);
  if (inProgress !== undefined) facts.push(`${inProgress} in progress`);
  return facts.join(' · ');
}

/**
 * @param {Server} server
 * @param {string[]} algorithms
 */
function updateAlgorithmMenu({ algorithm }, algorithms) {
  const menu = algorithmMenu();
  menu.hidden = algorithm === '';
  if (menu.length === 0) menu.append(...algorithms.map((name) => new Option(name)));

  // While the menu has the focus, the user may be choosing from it.
  if (menu !== document.activeElement) menu.value = algorithm;
}

/**
 * @param {Server} server
 * @param {State} state
 */
function fillPanel(server, state) {
  const panel = find('#controls');
  const { tone = '', label } = conditionOf(server, state.servers);
  panel.dataset.tone = tone;

  find('#selected').textContent = server.name;
  find('.condition', panel).textContent = label;
  find('.numbers', panel).textContent = describeTraffic(server);
  find('.note', panel).textContent = jobOf(server);

  updateFaultButtons(find('#faults'), server, state);
  updateAlgorithmMenu(server, state.algorithms);
}

/** @param {State} state */
export function showControls(state) {
  latestState = state;

  // The selected server may have been removed.
  const server = state.servers.find(({ name }) => name === selected);
  if (server) {
    fillPanel(server, state);
  } else {
    selected = '';
  }

  find('#controls').hidden = !server;
  for (const card of findAll('.server')) {
    card.setAttribute('aria-expanded', String(card.id === selected));
  }
}

/** @param {string} name an empty string selects no server */
function select(name) {
  selected = name;
  if (latestState) showControls(latestState);
}

function deselect() {
  if (selected === '') return;

  document.getElementById(selected)?.focus({ preventScroll: true });
  select('');
}

/** @param {string} name */
export function toggleSelection(name) {
  if (name === selected) {
    deselect();
    return;
  }

  select(name);
  find('#controls').focus({ preventScroll: true });
  document.getElementById(name)?.scrollIntoView({ block: 'nearest' });
}

export function connectControls() {
  find('#faults').append(...createFaultButtons((action) => act(action, selected)));

  const menu = algorithmMenu();
  menu.addEventListener('change', () => act('algorithm', selected, menu.value));

  find('#deselect').addEventListener('click', deselect);
  addEventListener('keydown', ({ key }) => {
    if (key === 'Escape') deselect();
  });
}
