// The controls that change the number of frontends, either by hand or with part 8h's autoscaler.

import { find } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';

/** @import {State} from './state.js' */

/** @returns {HTMLInputElement} */
function autoscaleSwitch() {
  return find('#autoscale input');
}

export function connectScaling() {
  find('#add-frontend').addEventListener('click', () => act('add', 'frontends'));

  const checkbox = autoscaleSwitch();
  checkbox.addEventListener('change', () => act('scale', checkbox.checked ? 'on' : 'off'));
}

/** @param {State} state */
export function showScaling({ hasAutoscaler, isScaling }) {
  find('#autoscale').hidden = !hasAutoscaler;
  autoscaleSwitch().checked = isScaling;
}
