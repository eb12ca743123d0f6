// The lesson's space-time diagram, in which the reader drags the ends of the messages.

import { group, radioButtons, slider } from '../../../viewer/experiment/controls.js';
import { onHorizontalDrag } from '../../../viewer/experiment/gestures.js';
import { Panel } from '../../../viewer/experiment/panel.js';
import { arrow, circle, line, text } from '../../../viewer/experiment/shapes.js';
import {
  eventNames,
  events,
  happenedBefore,
  keepCausal,
  lamportClock,
  lessonSlots,
  processes,
  timeOf,
  timestampsOf,
  vectorClock,
} from './model.mjs';

/** @import {Point} from '../../../viewer/experiment/shapes.js' */
/** @import {EventName} from './model.mjs' */

const left = 2;
const right = 358;
const firstRowY = 52;
const rowHeight = 68;
const lineStartX = 38;
const timeZeroX = 4;
const slotWidth = 50;
const slotCount = 6;
const eventRadius = 12;
const legend = { y: 252, sampleX: 10, sampleRadius: 7, textX: 22 };

/** The picture highlights the past of this event. */
const referenceEvent = 'd';

/** How far below its event each timestamp goes, to stay clear of arrows and other timestamps. */
const labelOffsets = { a: -24, b: 24, c: 24, d: -24, e: 40, f: -40 };

const settings = { clock: 'Lamport', ...lessonSlots };

/** @param {string} process */
function yOf(process) {
  return firstRowY + rowHeight * processes.indexOf(process);
}

/**
 * @param {EventName} name
 * @returns {Point}
 */
function positionOf(name) {
  return [timeZeroX + slotWidth * timeOf(settings, name), yOf(events[name].process)];
}

/**
 * Returns an event's timestamp under the chosen clock, as text.
 * @param {EventName} name
 */
function timestampOf(name) {
  if (settings.clock === 'Lamport') return String(timestampsOf(settings, lamportClock)[name]);

  const vector = timestampsOf(settings, vectorClock)[name];
  return `(${vector.join(', ')})`;
}

/** @param {string} process */
function drawProcess(process) {
  const y = yOf(process);
  return [text([left, y], process, 'start'), line([lineStartX, y], [right, y], 'grid')];
}

/**
 * Draws the message that an event receives, if any.
 * @param {EventName} name
 */
function drawMessage(name) {
  const { send } = events[name];
  return send ? [arrow(positionOf(send), positionOf(name), eventRadius + 1, 'gray')] : [];
}

/** @param {EventName} name */
function drawEvent(name) {
  const [x, y] = positionOf(name);
  const isHighlighted = happenedBefore(settings, name, referenceEvent);

  return [
    circle([x, y], eventRadius, isHighlighted ? 'blue' : 'hollow'),
    text([x, y - 1], name, isHighlighted ? 'inverse' : ''),
    text([x, y + labelOffsets[name]], timestampOf(name), 'bold halo orange'),
  ];
}

function drawLegend() {
  return [
    circle([legend.sampleX, legend.y], legend.sampleRadius, 'blue'),
    text([legend.textX, legend.y], `happened before ${referenceEvent}`, 'start'),
    text([right, legend.y], 'time →', 'end'),
  ];
}

/**
 * @param {EventName} one
 * @param {EventName} other
 */
function describeOrder(one, other) {
  if (happenedBefore(settings, one, other)) return `${one} happened before ${other}`;
  if (happenedBefore(settings, other, one)) return `${other} happened before ${one}`;
  return `${one} and ${other} are concurrent`;
}

function summarize() {
  // The nonbreaking spaces keep each timestamp next to its event's name.
  const timestamps = eventNames.map((name) => `${name}\u00a0=\u00a0${timestampOf(name)}`);
  return `Here, ${describeOrder('c', referenceEvent)}. The timestamps are ${timestamps.join(', ')}.`;
}

/** @param {string} [changedSetting] */
function draw(changedSetting) {
  if (changedSetting) keepCausal(settings, changedSetting);

  const shapes = [
    ...processes.flatMap(drawProcess),
    ...eventNames.flatMap(drawMessage),
    ...eventNames.flatMap(drawEvent),
    ...drawLegend(),
  ];
  return { shapes, summary: summarize() };
}

/** @param {EventName} name */
function sliderFor(name) {
  const { process, send } = events[name];
  const isReceive = send !== undefined;

  return slider({
    name,
    title: `${process} ${isReceive ? 'receives' : 'sends'} (${name})`,
    // A receive leaves a slot for its send, and vice versa.
    min: isReceive ? 2 : 1,
    max: isReceive ? slotCount : slotCount - 1,
    // The slot's number would be mistaken for a timestamp.
    showsValue: false,
  });
}

/** @param {Point} point */
function eventNearest([x, y]) {
  const distances = eventNames.map((name) => {
    const [eventX, eventY] = positionOf(name);
    return Math.hypot(x - eventX, y - eventY);
  });
  return eventNames[distances.indexOf(Math.min(...distances))];
}

const panel = new Panel({
  title: 'Three processes, their messages and their timestamps',
  height: 264,
  settings,
  controls: [
    radioButtons({ name: 'clock', title: 'Clock', values: ['Lamport', 'vector'] }),
    group('Move an event earlier or later', eventNames.map(sliderFor)),
  ],
  draw,
});

onHorizontalDrag(panel.picture, (start) => {
  const name = eventNearest(start);
  const startSlot = settings[name];
  return (distance) => panel.moveSlider(name, startSlot + Math.round(distance / slotWidth));
});
