// The buttons that send in a crowd of simulated visitors.

import { findAll, onSingleClick } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';

/** @import {State} from './state.js' */

export function connectCrowdButtons() {
  for (const button of findAll('[data-crowd]')) {
    const { crowd: size = 'none' } = button.dataset;

    // A second click sends the visitors home.
    const isPressed = () => button.getAttribute('aria-pressed') === 'true';
    onSingleClick(button, () => act('crowd', isPressed() ? 'none' : size));
  }
}

/** @param {State} state */
export function showCrowd({ crowd, night }) {
  for (const button of findAll('[data-crowd]')) {
    button.toggleAttribute('disabled', night.progress !== null);
    button.setAttribute('aria-pressed', String(button.dataset.crowd === crowd));
  }
}
