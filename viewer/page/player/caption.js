// The caption of a stop: what a tour or the explanation of a failure says there, or else a
// description of the focused event.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Stop} from './stops.js' */
import { numberOf, stepOf } from '../run/events.js';
import { witnessKind } from '../run/failure.js';
import { findingText } from '../text/findings.js';
import { clipped } from '../text/format.js';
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
  const badge = kind && span(classNames('step', kind === 'Violation' && 'violation'), kind);

  const finding = run.findingOf(focus);
  const step = stepOf(focus);
  if (finding && (step === focus || focus === run.failure)) {
    return [badge, ` ${numberOf(step)} `, findingText(finding)];
  }
  return [badge, ` ${numberOf(focus)} ${describe(focus, display)}.`];
}

/**
 * Describes an event in one sentence of limited length.
 * @param {RunEvent} event
 * @param {Display} display
 */
export function describe(event, { names }) {
  return clipped(taggedSentence(event, names), maxSentenceLength);
}
