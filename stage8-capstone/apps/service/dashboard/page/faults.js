// The row of buttons with which the user injects a fault into a server, and repairs it again.

import { element, findAll, onSingleClick } from '../../../../../viewer/experiment/dom.js';
import { isBehindBalancer } from './tiers.js';

/** @import {Server, State} from './state.js' */

/**
 * @typedef {object} Fault
 * @property {string} action the action that causes it, which also labels the button
 * @property {string} hint
 * @property {(server: Server, state: State) => boolean} isPossible
 * @property {Repair} [repair]
 *
 * @typedef {object} Repair
 * @property {string} action
 * @property {string} label
 * @property {(server: Server) => boolean} isDue whether the server has the fault
 */

/** @type {Fault[]} */
const faults = [
  {
    action: 'kill',
    hint: 'Ends the process without warning.',
    isPossible: (_, state) => state.startsServers,
    repair: { action: 'start', label: 'restart', isDue: (server) => server.condition === 'down' },
  },
  {
    action: 'pause',
    hint: 'Freezes the process, which keeps its connections open.',
    isPossible: (server, state) => state.startsServers && server.condition !== 'down',
    repair: { action: 'resume', label: 'resume', isDue: (server) => server.condition === 'paused' },
  },
  {
    action: 'isolate',
    hint: 'Drops all packets to and from this host.',
    isPossible: (server) => server.canIsolate,
    repair: { action: 'reconnect', label: 'reconnect', isDue: (server) => server.isIsolated },
  },
  {
    action: 'slow',
    hint: 'Adds 200 ms to each request.',
    isPossible: (server) => server.canSlow,
    repair: { action: 'fast', label: 'speed up', isDue: (server) => server.isSlow },
  },
  {
    action: 'drain',
    hint: 'Has the balancers stop sending it new requests.',
    isPossible: isBehindBalancer,
    repair: { action: 'undrain', label: 'undrain', isDue: (server) => server.isDrained },
  },
  {
    action: 'partition',
    hint: 'Drops all gossip between this frontend and the others.',
    isPossible: (server) => server.status.audience !== undefined,
    repair: { action: 'heal', label: 'heal', isDue: (server) => server.isPartitioned },
  },
  {
    action: 'remove',
    hint: 'Drains this frontend, and then stops it for good.',
    isPossible: (server, state) => state.startsServers && server.tier === 'frontends',
  },
];

/** @param {(action: string) => void} onClick */
export function createFaultButtons(onClick) {
  return faults.map(() => {
    const button = element('button');
    onSingleClick(button, () => onClick(button.dataset.action ?? ''));
    return button;
  });
}

/**
 * While the server has the fault, its button repairs it.
 * @param {HTMLElement} button
 * @param {Fault} fault
 * @param {Server} server
 */
function labelButton(button, { action, hint, repair }, server) {
  const dueRepair = repair?.isDue(server) ? repair : undefined;

  button.dataset.action = dueRepair?.action ?? action;
  button.textContent = dueRepair?.label ?? action;
  button.title = dueRepair ? '' : hint;
  button.classList.toggle('repairs', dueRepair !== undefined);
}

/**
 * @param {HTMLElement} row holds the result of createFaultButtons()
 * @param {Server} server
 * @param {State} state
 */
export function updateFaultButtons(row, server, state) {
  for (const [index, button] of findAll('button', row).entries()) {
    button.hidden = !faults[index].isPossible(server, state);
    labelButton(button, faults[index], server);
  }
}
