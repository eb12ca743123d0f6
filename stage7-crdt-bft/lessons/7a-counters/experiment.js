// The festival's three gates. The reader counts visitors and plays the network.

import { radioButtons } from '../../../viewer/experiment/controls.js';
import { Panel } from '../../../viewer/experiment/panel.js';
import { arrow, box, text } from '../../../viewer/experiment/shapes.js';
import { counterValue, growOnlyCounter, phones, replay, rules } from './model.mjs';

/** @import {Point} from '../../../viewer/experiment/shapes.js' */
/** @import {Message, State, Step} from './model.mjs' */

/**
 * @typedef {object} Display
 * @property {string} phone
 * @property {State} state
 * @property {number} shown the number on the phone's screen
 * @property {number} expected the number of visitors that the phone has heard about
 */

/** @type {Record<string, Point>} */
const centers = { Ann: [180, 46], Bob: [62, 196], Cem: [298, 196] };
const phoneWidth = 112;
const phoneHeight = 80;
const lineHeight = 25;

/** How far an arrow stays from the centers of the phones, and its label from its middle. */
const arrowMargin = { horizontal: 60, slanted: 56 };
const labelOffset = { aboveHorizontal: 16, aboveSlanted: 12, besideSlanted: 14 };

/** @type {Record<string, Point>} the true number of visitors goes into the top left corner */
const totalPosition = { heading: [2, 18], number: [2, 42] };

/** @type {Step[]} */
const opening = [
  { kind: 'count', phone: 'Ann', visitors: 5 },
  { kind: 'count', phone: 'Bob', visitors: 3 },
  { kind: 'send', from: 'Ann', to: 'Bob' },
];

const settings = { rule: 'add the numbers' };
let steps = [...opening];

/** @param {State} state */
function formatState(state) {
  return state.length === 1 ? String(state[0]) : `(${state.join(', ')})`;
}

/** @param {Display} display */
function noteFor({ state, shown, expected }) {
  if (shown !== expected) return `should be ${expected}`;
  return state.length > 1 ? formatState(state) : '';
}

/** @param {Display} display */
function drawPhone(display) {
  const [x, y] = centers[display.phone];
  const color = display.shown === display.expected ? 'green' : 'red';
  const corner = { x: x - phoneWidth / 2, y: y - phoneHeight / 2 };

  return [
    box({ ...corner, width: phoneWidth, height: phoneHeight }, `hollow ${color}`),
    text([x, y - lineHeight], display.phone),
    text([x, y], display.shown, 'large'),
    text([x, y + lineHeight], noteFor(display), color),
  ];
}

/**
 * @param {Message} message
 * @param {{isDuplicate: boolean}} options
 */
function drawMessage({ from, to, state }, { isDuplicate }) {
  const [fromX, fromY] = centers[from];
  const [toX, toY] = centers[to];
  const isHorizontal = fromY === toY;

  const margin = isHorizontal ? arrowMargin.horizontal : arrowMargin.slanted;
  const shaft = arrow(centers[from], centers[to], margin, isDuplicate ? 'blue dashed' : 'blue');

  // The label goes above a horizontal arrow, and on the outer side of a slanted one.
  const label = isDuplicate ? `old copy: ${formatState(state)}` : formatState(state);
  const x = (fromX + toX) / 2;
  const y = (fromY + toY) / 2;
  const [apexX] = centers.Ann;

  if (isHorizontal) return [shaft, text([x, y - labelOffset.aboveHorizontal], label, 'blue')];

  const labelY = y - labelOffset.aboveSlanted;
  if (x < apexX) return [shaft, text([x - labelOffset.besideSlanted, labelY], label, 'blue end')];
  return [shaft, text([x + labelOffset.besideSlanted, labelY], label, 'blue start')];
}

function countVisitors() {
  let total = 0;
  for (const step of steps) {
    if (step.kind === 'count') total += step.visitors;
  }
  return total;
}

/** @param {Display} display */
function describePhone({ phone, shown, expected }) {
  const correction = shown === expected ? '' : ` instead of ${expected}`;
  return `${phone} shows ${shown}${correction}`;
}

/**
 * @param {Display[]} displays
 * @param {number} total
 */
function summarize(displays, total) {
  const hasConverged = displays.every(
    ({ shown, expected }) => shown === total && expected === total,
  );
  if (hasConverged) return `${total} visitors have entered. All three phones show that number.`;
  return `${total} visitors have entered. ${displays.map(describePhone).join(', ')}.`;
}

function draw() {
  const { states, messages } = replay(steps, rules[settings.rule]);
  const correctStates = replay(steps, growOnlyCounter).states;
  const displays = phones.map((phone) => ({
    phone,
    state: states[phone],
    shown: counterValue(states[phone]),
    expected: counterValue(correctStates[phone]),
  }));

  const total = countVisitors();
  const shapes = [
    text(totalPosition.heading, 'visitors', 'start'),
    text(totalPosition.number, total, 'start large'),
  ];

  const lastStep = steps[steps.length - 1];
  if (lastStep.kind !== 'count') {
    const isDuplicate = lastStep.kind === 'duplicate';
    shapes.push(...drawMessage(messages[messages.length - 1], { isDuplicate }));
  }

  shapes.push(...displays.flatMap(drawPhone));
  return { shapes, summary: summarize(displays, total) };
}

const panel = new Panel({
  title: 'Three replicas of a counter',
  height: 240,
  settings,
  controls: [radioButtons({ name: 'rule', title: 'Merge rule', values: Object.keys(rules) })],
  draw,
});

/**
 * @param {string} label
 * @param {Step} step
 */
function addStepButton(label, step) {
  panel.addButton(label, () => steps.push(step));
}

for (const phone of phones) {
  addStepButton(`${phone} +1`, { kind: 'count', phone, visitors: 1 });
  for (const to of phones) {
    if (to !== phone) addStepButton(`${phone} → ${to}`, { kind: 'send', from: phone, to });
  }
  panel.startButtonRow();
}

addStepButton('Duplicate the first message', { kind: 'duplicate', messageIndex: 0 });
panel.addButton('Restart', () => {
  steps = [...opening];
});
