// The caption of a stop: what a tour says there, or else a description of the focused event.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Stop} from './stops.js' */
import { handlerOf } from '../run/events.js';
import { hasMissedDeadline, witnessKind } from '../run/failure.js';
import { sendIfOvertaken } from '../run/messages.js';
import { clipped, countOf, durationText } from '../text/format.js';
import { withTags } from '../text/prose.js';
import { taggedSentence } from '../text/sentences.js';
import { classNames, span } from '../util/dom.js';

const maxSentenceLength = 280;

/**
 * Returns the children of the caption's paragraph: a badge, if there is one, and the text.
 * @param {Run} run
 * @param {Stop} stop
 * @param {Display} display
 */
export function captionOf(run, { focus, caption }, display) {
  if (caption === undefined) return focus ? captionOfEvent(run, focus, display) : [];

  // The opening caption isn't one of the tour's, and has no number.
  const text = withTags(caption, display.names);
  const number = run.captions.indexOf(caption) + 1;
  if (number === 0) return [text];

  const badge = focus ? `${number} of ${run.captions.length}` : 'End';
  return [span('step', badge), ' ', text];
}

/**
 * @param {Run} run
 * @param {RunEvent} focus
 * @param {Display} display
 */
function captionOfEvent(run, focus, display) {
  const kind = witnessKind(run, focus);
  const sentences = [`Event ${focus.index + 1}: ${describe(focus, display)}.`];

  // An effect can't be understood without the event whose handler caused it.
  const handler = kind ? handlerOf(focus) : null;
  if (handler) {
    sentences.push(`The cause is event ${handler.index + 1}: ${describe(handler, display)}.`);
  }
  if (kind) sentences.push(...oddities(run, handler ?? focus));
  if (focus === run.failure && hasMissedDeadline(run)) {
    sentences.push(describeWait(run, focus, display));
  }

  const badge = kind ? span(classNames('step', focus === run.failure && 'violation'), kind) : null;
  return [badge, ' ', sentences.join(' ')];
}

/**
 * Describes an event in one sentence of limited length.
 * @param {RunEvent} event
 * @param {Display} display
 */
export function describe(event, { names }) {
  return clipped(taggedSentence(event, names), maxSentenceLength);
}

/**
 * Points out if the event delivers a duplicate or a stale message, which its fields don't reveal.
 * @param {Run} run
 * @param {RunEvent} event
 */
function oddities(run, event) {
  const arrivals = run.messageOf.get(event)?.arrivals ?? [];
  const isDuplicate = arrivals.indexOf(event) > 0;
  if (isDuplicate) {
    return [`That message has already arrived once, at ${durationText(arrivals[0].at)}.`];
  }

  const send = sendIfOvertaken(run, event);
  if (!send) return [];
  return [`That message was sent at ${durationText(send.at)}, and newer ones have overtaken it.`];
}

/**
 * Says what the node has done between its last change and the deadline.
 * @param {Run} run
 * @param {RunEvent} lastChange
 * @param {Display} display
 */
function describeWait({ head, log }, { node, index, at }, { names }) {
  if (at === head.end) return 'The test gives up at this moment.';

  const allSends = log.find(['send'], Infinity);
  const sends = allSends.filter((send) => send.node === node && send.index > index);
  const traffic = sends.length > 0 ? countOf(sends.length, 'more message') : 'no more messages';
  const wait = durationText(head.end - at);
  return `The test gives up ${wait} later, and until then ${names.tag(node)} sends ${traffic}.`;
}
