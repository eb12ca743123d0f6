// The panel of opening night: its button, its progress and its verdict.

import { announce, element, find } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';
import { countOf } from './format.js';

/** @import {State} from './state.js' */

/**
 * See opening-night/night.h.
 * @typedef {object} Night
 * @property {string} whyImpossible empty if this service can have a night
 * @property {number} seconds for how long faults strike
 * @property {Progress | null} progress null unless a night is under way
 * @property {Result | null} result of the latest night that has ended
 *
 * @typedef {object} Progress
 * @property {string} activity
 * @property {number} elapsed seconds since the doors opened
 * @property {number} confirmed orders
 * @property {number} faults
 * @property {string} latestFault
 *
 * @typedef {object} Result
 * @property {'clean' | 'wrong' | 'no-result'} outcome
 * @property {string} headline
 * @property {string[]} reasons
 * @property {string} fileName of the receipt
 * @property {string} whereabouts a sentence that says where the receipt is kept
 */

const tones = { clean: 'good', wrong: 'bad', 'no-result': 'warn' };

/** @param {Night} night */
function describePlan({ seconds }) {
  return (
    `A crowd buys the seats of an empty hall while, for ${seconds} seconds, we kill and pause ` +
    'servers and partition Raft. MapReduce then checks that no seat was lost, sold twice or ' +
    'charged twice. The night has a hall of its own, so yours stays as it is. It earns no points.'
  );
}

/** @param {Progress} progress */
function describeProgress({ confirmed, faults, latestFault }) {
  const totals = `${countOf(confirmed, 'seat')} and ${countOf(faults, 'fault')} so far.`;
  return latestFault ? `${totals} Most recently, we ${latestFault}.` : totals;
}

/** @param {Result} result */
function describeAftermath({ whereabouts }) {
  return `The night had a hall of its own, and yours is back. ${whereabouts}`;
}

/** @param {Result | null} result */
function showResult(result) {
  find('#night').dataset.tone = result ? tones[result.outcome] : '';
  find('#night-receipt').hidden = !result;
  find('#save-receipt').setAttribute('download', result?.fileName ?? '');

  // Replacing the items at every poll would make it impossible to select their text.
  const list = find('#night-reasons');
  const reasons = result?.reasons ?? [];
  if (list.textContent !== reasons.join('')) {
    list.replaceChildren(...reasons.map((reason) => element('li', {}, reason)));
  }
}

export function connectNight() {
  find('#open-night').addEventListener('click', () => act('night', 'open'));
}

/** @param {State} state */
export function showNight({ night, books }) {
  const { whyImpossible, seconds, progress, result } = night;

  /** @type {HTMLButtonElement} */
  const button = find('#open-night');
  button.disabled = whyImpossible !== '' || progress !== null || books.isRunning;
  button.textContent = result ? 'Run another night' : 'Open the doors';

  /** @type {HTMLProgressElement} */
  const bar = find('#night progress');
  bar.hidden = !progress;
  bar.value = (progress?.elapsed ?? 0) / seconds;

  announce(find('#night-status'), progress?.activity ?? result?.headline ?? '');
  const details = progress ? describeProgress(progress) : whyImpossible || describePlan(night);
  announce(find('#night-details'), result ? describeAftermath(result) : details);
  showResult(result);

  // The night lives in the dashboard's process, and no one else would heal its faults.
  find('#kill-dashboard').toggleAttribute('disabled', progress !== null);
}
