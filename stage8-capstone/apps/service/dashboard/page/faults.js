// The row of buttons on a server's card, with which the user injects faults and repairs them.

import { act } from './actions.js';
import { element, findAll } from './dom.js';
import { isBehindBalancer } from './tiers.js';

/** @import {Server} from './state.js' */

/**
 * @typedef {object} Fault
 * @property {string} inject the action that causes it
 * @property {string} [repair] the action that ends it
 * @property {string} [label] by default, the name of `inject`
 * @property {string} [activeLabel] the label while the fault lasts, if that differs
 * @property {(server: Server) => boolean} isPossible
 * @property {(server: Server) => boolean} isActive
 */

/** @type {Fault[]} */
const faults = [
  {
    inject: 'kill',
    repair: 'start',
    activeLabel: 'restart',
    isPossible: () => true,
    isActive: (server) => server.condition === 'down',
  },
  {
    inject: 'pause',
    repair: 'resume',
    activeLabel: 'resume',
    isPossible: (server) => server.condition !== 'down',
    isActive: (server) => server.condition === 'paused',
  },
  {
    inject: 'isolate',
    repair: 'reconnect',
    isPossible: (server) => server.canIsolate,
    isActive: (server) => server.isIsolated,
  },
  {
    inject: 'slow',
    repair: 'fast',
    isPossible: (server) => server.canSlow,
    isActive: (server) => server.isSlow,
  },
  {
    inject: 'drain',
    repair: 'undrain',
    isPossible: isBehindBalancer,
    isActive: (server) => server.isDrained,
  },
  {
    inject: 'partition',
    repair: 'heal',
    isPossible: (server) => server.status.audience !== undefined,
    isActive: (server) => server.isPartitioned,
  },
  {
    inject: 'remove',
    label: '×',
    isPossible: (server) => server.tier === 'frontends',
    isActive: () => false,
  },
];

export function createFaultButtons() {
  return faults.map(() => element('button'));
}

/**
 * @param {HTMLElement} button
 * @param {Fault} fault
 * @param {Server} server
 */
function updateButton(button, fault, server) {
  const { inject, repair = inject, label = inject, activeLabel = label } = fault;
  const isActive = fault.isActive(server);
  const action = isActive ? repair : inject;

  button.hidden = !fault.isPossible(server);
  button.textContent = isActive ? activeLabel : label;
  button.classList.toggle('on', isActive);

  button.title = action;
  button.dataset.action = action;
  button.onclick = () => act(action, server.name);
}

/**
 * @param {HTMLElement} row holds the result of createFaultButtons()
 * @param {Server} server
 */
export function updateFaultButtons(row, server) {
  for (const [index, button] of findAll('button', row).entries()) {
    updateButton(button, faults[index], server);
  }
}
