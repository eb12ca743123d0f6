// The tooltip that describes the event under the pointer.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Names} from '../text/names.js' */
import { numberOf } from '../run/events.js';
import { durationText, timeText } from '../text/format.js';
import { resultText } from '../text/labels.js';
import { fullSentence } from '../text/sentences.js';
import { byId } from '../util/dom.js';

/** The tooltip's largest size (styles/diagram.css), plus a margin. */
const reservedSize = { width: 380, height: 80 };
const offsetFromPointer = 15;

/**
 * Returns a line such as "#6 0.001500 s node 1 receives Ping {number: 1} from node 2".
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Names} names
 */
export function eventLine(run, event, names) {
  const time = run.isGame ? '' : `${timeText(event.at)} `;
  return `${numberOf(event)} ${time}${fullSentence(event, names)}`;
}

/**
 * Shows the tooltip next to the pointer, but inside the window.
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Names} names
 * @param {MouseEvent} pointer
 */
export function showTooltip(run, event, names, { clientX, clientY }) {
  const left = Math.min(clientX + offsetFromPointer, innerWidth - reservedSize.width);
  const top = Math.min(clientY + offsetFromPointer, innerHeight - reservedSize.height);

  const tooltip = byId('tooltip');
  tooltip.textContent = [eventLine(run, event, names), ...outcomesOf(run, event)].join('; ');
  tooltip.style.left = `${left}px`;
  tooltip.style.top = `${top}px`;
  tooltip.hidden = false;
}

/** Hides the tooltip until the pointer is over another event. */
export function hideTooltip() {
  byId('tooltip').hidden = true;
}

/**
 * Says why a message was lost, or how a call ended.
 * @param {Run} run
 * @param {RunEvent} event
 */
function outcomesOf(run, event) {
  if (event.kind === 'send') {
    return run.messageOf.get(event)?.losses.map(({ text }) => `lost: ${text}`) ?? [];
  }

  const operation = run.operationOf.get(event);
  if (operation?.call !== event) return [];

  const { result } = operation;
  const latency = result ? ` after ${durationText(result.at - event.at)}` : '';
  return [resultText(operation) + latency];
}
