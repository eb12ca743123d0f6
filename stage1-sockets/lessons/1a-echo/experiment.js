// The register's 15 bytes, which the reader cuts into reads. The server takes the reads one after
// another, and then the animation starts over.

import { Clock } from '../../../viewer/experiment/clock.js';
import { checkboxes, radioButtons } from '../../../viewer/experiment/controls.js';
import { onTap } from '../../../viewer/experiment/gestures.js';
import { Panel } from '../../../viewer/experiment/panel.js';
import { box, circle, line, polyline, text } from '../../../viewer/experiment/shapes.js';
import { frameOf, readsOf, serve, servers } from './model.mjs';

/** @import {Point} from '../../../viewer/experiment/shapes.js' */
/** @import {ServerState} from './model.mjs' */

const sent = ['12', '', '5'];
const stream = sent.flatMap(frameOf);
const possibleCuts = Array.from({ length: stream.length - 1 }, (_, index) => index + 1);

/** @type {ServerState} */
const stateBeforeFirstRead = { messages: [], buffer: [], rejectedLength: null };

// The picture has a row each for the stream, the cuts' handles, the buffer and the messages.
const left = 7;
const right = 353;
const streamTop = 36;
const handleY = 78;
const serverTop = 100;
const bufferTop = 130;
const messagesTop = 178;
const byteWidth = 23;
const cellHeight = 28;
const cellMargin = 1;

const bracket = { labelY: 10, top: 23, bottom: 28, inset: 3 };
const handle = { unusedRadius: 5, cutRadius: 7, cutTop: streamTop - 6 };
const captionY = serverTop + 12;
const bufferFrame = { x: 4, y: bufferTop - 5, width: 351, height: cellHeight + 10 };
const messageSlot = { firstX: 96, spacing: 56, width: 48 };

// A read slides into the buffer, rests there, and is then decoded. These are fractions of its turn.
const arrivesAt = 0.25;
const isDecodedAt = 0.5;
const msPerRead = 1600;

const settings = { server: 'keeps no bytes between reads', cuts: ['6', '10'] };
let now = msPerRead - 1; // the first read has just been decoded

/**
 * Returns the left edge of a byte.
 * @param {number} position in the stream
 */
function xOf(position) {
  return left + byteWidth * position;
}

/** @param {...string} messages */
function quote(...messages) {
  return messages.map((message) => `"${message}"`).join(', ');
}

/**
 * Printable characters appear in quotes, as in the lesson's table.
 * @param {number} byte
 */
function labelOf(byte) {
  const isPrintable = byte >= ' '.charCodeAt(0);
  return isPrintable ? `'${String.fromCharCode(byte)}'` : byte;
}

/**
 * Draws the bytes of the stream from `start` up to, but not including, `end`.
 * @param {{start: number, end: number, top: number, style: string}} options
 */
function drawBytes({ start, end, top, style }) {
  const shapes = [];
  for (let position = start; position < end; position++) {
    const x = xOf(position) + cellMargin;
    const cell = { x, y: top, width: byteWidth - 2 * cellMargin, height: cellHeight };
    shapes.push(
      box(cell, `hollow ${style}`),
      text([xOf(position + 0.5), top + cellHeight / 2], labelOf(stream[position])),
    );
  }
  return shapes;
}

/** Draws a labeled bracket above each frame. */
function drawFrames() {
  const shapes = [];
  let start = 0;

  for (const message of sent) {
    const end = start + frameOf(message).length;
    const from = xOf(start) + bracket.inset;
    const to = xOf(end) - bracket.inset;

    /** @type {Point[]} */
    const corners = [
      [from, bracket.bottom],
      [from, bracket.top],
      [to, bracket.top],
      [to, bracket.bottom],
    ];
    const label = text([(from + to) / 2, bracket.labelY], `frame ${quote(message)}`);
    shapes.push(label, polyline(corners, 'grid'));
    start = end;
  }
  return shapes;
}

/**
 * Draws a handle below each gap between two bytes, which invites a cut there.
 * @param {number[]} cuts
 */
function drawCuts(cuts) {
  return possibleCuts.flatMap((cut) => {
    const x = xOf(cut);
    if (!cuts.includes(cut)) return [circle([x, handleY], handle.unusedRadius, 'hollow gray')];
    return [
      line([x, handle.cutTop], [x, handleY], 'orange'),
      circle([x, handleY], handle.cutRadius, 'orange'),
    ];
  });
}

/**
 * Draws a slot for each message that was sent, with what the server has found in its place.
 * @param {ServerState} state
 */
function drawMessages({ messages, rejectedLength }) {
  const y = messagesTop + cellHeight / 2;
  const shapes = [text([left, y], 'messages', 'start')];

  for (const [index, expected] of sent.entries()) {
    const x = messageSlot.firstX + messageSlot.spacing * index;
    const slot = { x, y: messagesTop, width: messageSlot.width, height: cellHeight };
    const found = messages.at(index);

    if (found === undefined) {
      shapes.push(box(slot, 'hollow gray dashed'));
    } else {
      const color = found === expected ? 'green' : 'red';
      const centerX = slot.x + slot.width / 2;
      shapes.push(box(slot, `hollow ${color}`), text([centerX, y], quote(found), color));
    }
  }

  if (rejectedLength) shapes.push(text([right, y], 'gives up', 'end red'));
  return shapes;
}

/**
 * Draws the buffer of a server that has read the stream up to the position `end`.
 * @param {ServerState} state
 * @param {number} end
 */
function drawBuffer({ buffer }, end) {
  return drawBytes({ start: end - buffer.length, end, top: bufferTop, style: 'blue' });
}

/**
 * Draws the current moment of the animation.
 * @param {number[][]} reads
 * @param {ServerState[]} states the server's state after each read
 */
function drawServer(reads, states) {
  const turn = Math.floor(now / msPerRead) % states.length;
  const progress = (now % msPerRead) / msPerRead;
  const start = reads.slice(0, turn).flat().length;
  const end = start + reads[turn].length;

  const shapes = [
    text([left, captionY], 'buffer', 'start'),
    text([right, captionY], `read ${turn + 1} of ${reads.length}`, 'end blue'),
    box(bufferFrame, 'hollow grid'),
    ...drawBytes({ start, end, top: streamTop, style: 'blue bold' }),
  ];

  if (progress >= isDecodedAt) {
    return [...shapes, ...drawBuffer(states[turn], end), ...drawMessages(states[turn])];
  }

  const previous = turn > 0 ? states[turn - 1] : stateBeforeFirstRead;
  const top = streamTop + (bufferTop - streamTop) * Math.min(1, progress / arrivesAt);
  const arriving = drawBytes({ start, end, top, style: 'blue' });
  return [...shapes, ...drawBuffer(previous, start), ...arriving, ...drawMessages(previous)];
}

/** @param {ServerState} finalState */
function summarize({ messages, buffer, rejectedLength }) {
  const found = `In the end, the server has found ${quote(...messages) || 'nothing'}`;

  if (rejectedLength) {
    const length = rejectedLength.toLocaleString('en-US');
    return `${found}. It mistakes other bytes for a length of ${length} and gives up.`;
  }

  const isCorrect = quote(...messages) === quote(...sent);
  if (isCorrect) return `${found}, which is what the register sent.`;

  const leftovers = buffer.length > 0 ? ` ${buffer.length} bytes are stuck in the buffer.` : '';
  return `${found}, but the register sent ${quote(...sent)}.${leftovers}`;
}

function draw() {
  const cuts = settings.cuts.map(Number);
  const reads = readsOf(stream, cuts);
  const states = serve(settings.server, reads);

  const shapes = [
    ...drawFrames(),
    ...drawBytes({ start: 0, end: stream.length, top: streamTop, style: 'gray' }),
    ...drawCuts(cuts),
    ...drawServer(reads, states),
  ];
  return { shapes, summary: summarize(states[states.length - 1]) };
}

const panel = new Panel({
  title: 'A stream of bytes, cut into reads',
  height: 212,
  settings,
  controls: [
    radioButtons({ name: 'server', title: 'The server', values: Object.keys(servers) }),
    checkboxes({ name: 'cuts', title: 'A read ends after byte', values: possibleCuts.map(String) }),
  ],
  draw,
});

onTap(panel.picture, ([x, y]) => {
  const nearestCut = Math.round((x - left) / byteWidth);
  if (y < serverTop) panel.toggleCheckbox('cuts', String(nearestCut));
});

const clock = new Clock(panel, {
  advance: (ms) => {
    now += ms;
  },
  speed: 1,
  skip: { label: 'Next read', ms: msPerRead },
});
clock.start();
