// The table in the side panel that relates an event to others: its cause, its message's fate, and
// so on.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Operation} from '../run/operations.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Names} from '../text/names.js' */
/** @import {Child} from '../util/dom.js' */
import { lamportTime } from '../run/causality.js';
import { handlerOf, isStep, numberOf, payloadOf, stepOf } from '../run/events.js';
import { witnessKind } from '../run/failure.js';
import { copyCount } from '../run/messages.js';
import { durationText, timeText } from '../text/format.js';
import { labelOf, resultText } from '../text/labels.js';
import { actorOf, bareSentence, effectClause } from '../text/sentences.js';
import { element } from '../util/dom.js';
import { present } from '../util/lists.js';
import { linkButton } from '../util/widgets.js';

/**
 * @typedef {object} Fact
 * @property {string} name
 * @property {RunEvent} [link] an event that the reader can jump to
 * @property {string} [text]
 */

const maxListedEffects = 6;

const outcomeMeanings = {
  ok: 'ok',
  failed: 'failed: it never takes effect',
  unknown: 'unknown: it may have taken effect',
  open: 'unknown: the run ended before the result',
};

/**
 * Returns the facts that apply to this kind of event.
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Names} names
 * @returns {Fact[]}
 */
export function factsAbout(run, event, names) {
  const { cause } = event;
  const operation = run.operationOf.get(event);
  const leadsTo = run.clientLinks.filter(({ from }) => from === event).map(({ to }) => to);
  const witness = witnessKind(run, event);

  return present([
    { name: 'time', text: timeText(event.at) },
    cause && { name: 'caused by', link: cause, text: bareSentence(cause, names) },
    timerFact(run, event),
    ...messageFacts(run, event),
    ...effectFacts(run, event, names),
    ...leadsTo.map((link) => ({ name: 'leads to', link, text: bareSentence(link, names) })),
    ...(operation ? operationFacts(run, event, operation, names) : []),
    writeFact(run, event),
    witness !== null && { name: 'witness', text: witness.toLowerCase() },
  ]);
}

/**
 * Returns the event's vector and Lamport timestamps.
 * @param {Run} run
 * @param {RunEvent} event
 * @returns {Fact[]}
 */
export function clockFacts(run, event) {
  const counts = run.lanes.map(({ id, isClient }, lane) => {
    return `${isClient ? 'client ' : ''}${id}:${run.clocks[event.index][lane]}`;
  });

  return [
    { name: 'vector clock', text: counts.join('  ') },
    { name: 'Lamport time', text: String(lamportTime(run, event)) },
  ];
}

/**
 * Lays out the facts as a table, in which a click on a link chooses that event.
 * @param {Fact[]} facts
 * @param {(event: RunEvent) => void} choose
 */
export function factsTable(facts, choose) {
  const rows = facts.map(({ name, link, text }) => {
    /** @type {Child[]} */
    const content = link ? [linkButton(numberOf(link), () => choose(link)), ' ', text] : [text];
    return element('tr', {}, element('th', { scope: 'row' }, name), element('td', {}, ...content));
  });
  return element('table', { class: 'facts' }, ...rows);
}

/**
 * Links a step to the one that has sent its message or set its timer.
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Names} names
 */
export function originFact(run, event, names) {
  const step = stepOf(event);
  const isTimer = step.kind === 'fire';
  const trigger = isTimer ? timerFact(run, step)?.link : run.messageOf.get(step)?.send;

  const link = isStep(step) && trigger ? handlerOf(trigger) : null;
  const name = isTimer ? 'set in step' : 'sent in step';
  return link && { name, link, text: bareSentence(link, names) };
}

/**
 * Links a step to what its handler has done.
 * @param {Run} run
 * @param {RunEvent} step
 * @param {Names} names
 * @returns {Fact[]}
 */
function effectFacts({ events }, step, names) {
  if (!isStep(step)) return [];

  const effects = events.filter(
    ({ cause, kind }) => cause === step && kind !== 'lose' && kind !== 'duplicate',
  );
  const listed = effects.slice(0, maxListedEffects);
  const omittedCount = effects.length - listed.length;

  return present([
    ...listed.map((link) => ({ name: 'effect', link, text: effectClause(link, names) })),
    omittedCount > 0 && { name: 'effects', text: `${omittedCount} more` },
  ]);
}

/**
 * Says when a timer that fires or is canceled was last set.
 * @param {Run} run
 * @param {RunEvent} event
 */
function timerFact(run, event) {
  if (event.kind !== 'fire' && event.kind !== 'cancel_timer') return null;

  const { content } = payloadOf(event);
  const settings = run.log.find([`set_timer ${event.name}`], event.index);
  const link = settings.findLast(
    (set) => set.node === event.node && payloadOf(set).content === content,
  );
  return link && { name: 'timer set', link, text: `${elapsed(link, event)} before` };
}

/**
 * Links to the other events in the life of the event's message.
 * @param {Run} run
 * @param {RunEvent} event
 */
function messageFacts(run, event) {
  const message = run.messageOf.get(event);
  if (!message) return [];

  const { send, arrivals, losses, duplication } = message;
  const arrives = arrivals.includes(event) ? 'also arrives' : 'arrives';
  const isInFlight = arrivals.length + losses.length < copyCount(message);
  /** @type {Fact[]} */
  const facts = present([
    { name: 'sent', link: send, text: `${elapsed(send, event)} before` },
    ...arrivals.map((link) => ({ name: arrives, link, text: `after ${elapsed(send, link)}` })),
    ...losses.map((link) => ({ name: 'lost', link, text: link.text })),
    duplication && { name: 'duplicate', link: duplication, text: 'the other copy' },
    isInFlight && event === send && { name: 'in flight', text: 'at the end of the run' },
  ]);
  return facts.filter(({ link }) => link !== event);
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Operation} operation
 * @param {Names} names
 */
function operationFacts(run, event, operation, names) {
  const { call, result, outcome, effect, whyUnexplained } = operation;

  /** @type {Fact[]} */
  const facts = present([
    { name: 'operation', text: `${labelOf(call)} of ${actorOf(call, names)}` },
    { name: 'called', link: call, text: bareSentence(call, names) },
    result && { name: 'result', link: result, text: resultText(operation) },
    { name: 'outcome', text: outcomeMeanings[outcome] },
    result && { name: 'duration', text: elapsed(call, result) },
    !result && { name: 'open for', text: durationText(run.head.end - call.at) },
    whyUnexplained !== undefined && { name: 'not explained', text: whyUnexplained },
    effect && {
      name: 'takes effect',
      text: `as number ${effect.number}; then ${effect.stateAfter}`,
    },
  ]);
  return facts.filter(({ link }) => link !== event);
}

/**
 * Links the two ends of a write to each other.
 * @param {Run} run
 * @param {RunEvent} event
 * @returns {Fact | null}
 */
function writeFact(run, event) {
  const write = run.log.writes.get(event);
  if (!write) return null;

  const { begin, end, fate } = write;
  if (event !== begin) return { name: 'written', link: begin };
  if (!end) return { name: 'on disk', text: 'not before the end of the run' };

  const text = fate === 'durable' ? `after ${elapsed(begin, end)}` : 'lost in a crash';
  return { name: 'on disk', link: end, text };
}

/**
 * @param {RunEvent} from
 * @param {RunEvent} to
 */
function elapsed(from, to) {
  return durationText(to.at - from.at);
}
