// The buttons that send in a crowd of simulated visitors, and how well the balancers keep each of
// those visitors on one frontend.

import { act } from './actions.js';
import { find, findAll } from './dom.js';

/** @import {Moves, State} from './state.js' */

/** @param {Moves} moves */
function describeMoves({ since, returned, moved }) {
  if (returned === 0) return '';

  const percent = Math.round((100 * moved) / returned);
  return `Since “${since},” ${percent}% of ${returned} visitors have changed frontends.`;
}

/** @param {State} state */
export function showCrowd({ crowd, moves }) {
  for (const button of findAll('[data-crowd]')) {
    const size = button.dataset.crowd ?? 'none';
    const isOn = size === crowd;
    button.classList.toggle('on', isOn);
    button.setAttribute('aria-pressed', String(isOn));

    // A second click sends the visitors home.
    button.onclick = () => act('crowd', isOn ? 'none' : size);
  }

  find('#moves').textContent = describeMoves(moves);
}
