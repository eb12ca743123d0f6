// Turns the plot collapse.svg of lesson 8k into a panel of switches, with which the reader chooses
// an incident and a set of defenses. Every combination has been recorded in advance.

import { element, find } from '../../../viewer/experiment/dom.js';

/**
 * The contents of defenses.json, which stage8-capstone/reference/tests/plots.cc writes.
 * @typedef {object} Recordings
 * @property {string[]} defenses their names
 * @property {Incident[]} incidents
 * @property {Run[]} runs
 *
 * @typedef {object} Incident
 * @property {string} name
 * @property {number[]} runs The index of the run for each set of defenses. A set is a bit mask, in
 *   which bit i stands for defense i.
 *
 * @typedef {object} Run
 * @property {string} svg its plot
 * @property {string} miss the first objective that it missed, or an empty string
 */

// The panel opens on a run that lacks one defense, so that the reader has something to repair.
const initialIncident = 0;
const initiallyMissingDefense = 0;

/** @type {Recordings} */
const recordings = JSON.parse(find('#recorded-defenses').textContent);

/** @type {HTMLImageElement} */
const plot = find('img[src$="collapse.svg"]');
const form = element('form', { autocomplete: 'off' });
const verdict = element('output');
const description = element('p');

/**
 * Creates a group of inputs, whose values are the indexes of their labels.
 * @param {object} group
 * @param {string} group.name
 * @param {'radio' | 'checkbox'} group.type
 * @param {string[]} group.labels
 * @param {(index: number) => boolean} group.isChecked
 */
function createSwitches({ name, type, labels, isChecked }) {
  const fieldset = element('fieldset', {}, element('legend', {}, name));
  for (const [index, label] of labels.entries()) {
    const input = element('input', { type, name, value: String(index), checked: isChecked(index) });
    fieldset.append(element('label', {}, input, label));
  }
  return fieldset;
}

function readSelection() {
  const values = new FormData(form);
  const incident = recordings.incidents[Number(values.get('Incident'))];

  let defenseMask = 0;
  for (const index of values.getAll('Defenses')) {
    defenseMask |= 1 << Number(index);
  }

  return { incident, run: recordings.runs[incident.runs[defenseMask]] };
}

function showSelectedRun() {
  const { incident, run } = readSelection();

  const subject = `${incident.name}: load, goodput, latency and queues over time.`;
  plot.src = `data:image/svg+xml,${encodeURIComponent(run.svg)}`;
  plot.alt = `${subject} The numbers follow below.`;
  verdict.value = run.miss ? `✗ Missed an objective: ${run.miss}.` : '✓ Met every objective.';

  // Screen readers can't reach the description inside an image, so we repeat it on the page.
  const svg = new DOMParser().parseFromString(run.svg, 'image/svg+xml');
  description.textContent = find('desc', svg).textContent;
}

function fillForm() {
  const incidents = createSwitches({
    name: 'Incident',
    type: 'radio',
    labels: recordings.incidents.map((incident) => incident.name),
    isChecked: (index) => index === initialIncident,
  });
  const defenses = createSwitches({
    name: 'Defenses',
    type: 'checkbox',
    labels: recordings.defenses,
    isChecked: (index) => index !== initiallyMissingDefense,
  });

  form.append(incidents, defenses);
  form.addEventListener('change', showSelectedRun);
  form.addEventListener('submit', (event) => event.preventDefault());
}

function replaceStaticPlot() {
  const paragraph = /** @type {HTMLElement} */ (plot.closest('p'));
  const caption = paragraph.nextElementSibling;

  const summary = element('summary', {}, 'This run in numbers');
  const result = element('div', {}, plot, verdict, element('details', {}, summary, description));

  paragraph.replaceWith(element('div', { className: 'defenses' }, form, result));
  caption?.remove();
}

fillForm();
replaceStaticPlot();
showSelectedRun();
