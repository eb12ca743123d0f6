// A sandbox's task, and how far the player has come with it.
//
// A step counts as done only if it can point to the events in which it has happened. We call those
// its *evidence*. Each step builds on the evidence of the earlier ones, so that all of them are about
// the same call, node or fault. Such a chain of steps is an *attempt*, and a game can have many.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Moment} from './moment.js' */

/**
 * @template [Evidence=any] has fields for all steps, although each sees only the earlier ones'
 * @typedef {object} Task
 * @property {string} [game] the model in which to do it, unless that is called "sandbox"
 * @property {Step<Evidence>[]} steps what the player should do, in order
 * @property {(at: Moment, evidence: Evidence) => string} outcome what has happened in this game
 * @property {string} lesson what the outcome demonstrates
 * @property {(at: Moment, doneCount: number) => Obstacle | undefined} [obstacle] why no attempt,
 *   not even a new one, can succeed anymore
 * @property {(at: Moment) => string | undefined} [harm] describes damage that no invariant reports,
 *   in any of the part's games
 */

/**
 * @template Evidence
 * @typedef {object} Step
 * @property {string} text
 * @property {(at: Moment, earlier: Evidence) => Partial<Evidence>[]} find returns the evidence for
 *   each way in which the step has happened
 * @property {(at: Moment, earlier: Evidence) => string | undefined} [missed] says why it is too late
 *   for this step in this attempt. It is asked only if find() has returned nothing.
 */

/**
 * @typedef {object} Obstacle
 * @property {string} reason
 * @property {string} [unless] how a solution might overcome it, if the part's rules leave that open
 */

/**
 * At most one of the optional properties is set.
 * @typedef {object} Progress
 * @property {number} doneCount how many of the steps are done
 * @property {string} [outcome] the task is done
 * @property {Obstacle} [obstacle] the task can no longer be done
 * @property {string} [setback] why an attempt that had come further has failed
 */

/**
 * @typedef {object} Attempt
 * @property {number} doneCount
 * @property {object} evidence
 * @property {string} [missed]
 */

/**
 * Reports on the attempt that has come furthest among those that can still succeed.
 * @param {Task} task
 * @param {Moment} at
 * @returns {Progress}
 */
export function progressOf(task, at) {
  const attempts = attemptsFrom({ doneCount: 0, evidence: {} }, task, at);
  const ranked = attempts.sort((one, other) => other.doneCount - one.doneCount);

  const [{ doneCount, evidence, missed }] = ranked;
  if (doneCount === task.steps.length) return { doneCount, outcome: task.outcome(at, evidence) };

  const obstacle = task.obstacle?.(at, doneCount);
  if (obstacle) return { doneCount, obstacle };

  const openCount = ranked.find((attempt) => !attempt.missed)?.doneCount ?? 0;
  return openCount === doneCount ? { doneCount } : { doneCount: openCount, setback: missed };
}

/**
 * Returns the attempt, and all that continue it.
 * @param {Attempt} attempt
 * @param {Task} task
 * @param {Moment} at
 * @returns {Attempt[]}
 */
function attemptsFrom(attempt, task, at) {
  const { doneCount, evidence } = attempt;
  const step = task.steps.at(doneCount);
  if (!step) return [attempt];

  const found = step.find(at, evidence);
  if (found.length === 0) return [{ ...attempt, missed: step.missed?.(at, evidence) }];

  return found.flatMap((added) =>
    attemptsFrom({ doneCount: doneCount + 1, evidence: { ...evidence, ...added } }, task, at),
  );
}

/**
 * A node's separation from all others.
 * @typedef {object} Isolation
 * @property {number} node
 * @property {RunEvent} begin
 * @property {RunEvent} [reconnection]
 * @property {RunEvent} [end] the reconnection, unless the player has first delivered a message
 *   across the cut by hand
 */

/**
 * Returns all isolations so far.
 * @param {Moment} at
 * @returns {Isolation[]}
 */
export function isolationsOf(at) {
  const begins = at.all('note isolate');
  const candidates = begins.length > 0 ? at.all('note reconnect', 'deliver') : [];

  return begins.map((begin) => {
    const { node } = begin;
    const contacts = candidates.filter(
      (event) =>
        event.index > begin.index &&
        event.node !== event.peer &&
        (event.node === node || event.peer === node),
    );
    const reconnection = contacts.find(({ kind }) => kind === 'note');
    return { node, begin, reconnection, end: contacts.at(0) };
  });
}

/**
 * Whether the event has happened during the isolation.
 * @param {RunEvent} event
 * @param {Isolation} isolation
 */
export function isDuring({ index }, { begin, end }) {
  return index > begin.index && index < (end?.index ?? Infinity);
}

/**
 * Returns the losses of messages that would have arrived had the player not dropped them. That
 * excludes those on a cut link, and those to a node that is down or paused.
 * @param {Moment} at
 */
export function dropsOf(at) {
  const faults = { isolate: new Set(), pause: new Set(), crash: new Set() };
  /** @type {Record<string, Set<number>>} */
  const begins = faults;
  /** @type {Record<string, Set<number>>} */
  const ends = { reconnect: faults.isolate, resume: faults.pause, restart: faults.crash };

  const drops = [];
  for (const event of at.all('lose', 'note', 'crash', 'restart')) {
    const { kind, name, node, peer } = event;
    if (kind === 'lose') {
      const isCut = faults.isolate.has(node) || faults.isolate.has(peer);
      if (!isCut && !faults.pause.has(peer) && !faults.crash.has(peer)) drops.push(event);
    } else {
      const verb = kind === 'note' ? name : kind;
      begins[verb]?.add(node);
      ends[verb]?.delete(node);
    }
  }
  return drops;
}

/**
 * Returns the event in which a message was sent.
 * @param {Moment} at
 * @param {RunEvent} event the message's delivery or loss
 */
export function sendOf(at, event) {
  const send = at.all('send').find(({ id }) => id === event.id);
  if (!send) throw new Error(`event ${event.index} is not about a message`);
  return send;
}

/**
 * Returns the handlers that the node has completed, each of which has its view afterward as `state`.
 * @param {Moment} at
 */
export function handlersOf(at) {
  return at.own('start', 'restart', 'deliver', 'fire', 'input').filter(({ state }) => state);
}

/**
 * Returns the last view that the node has had at the time of an event.
 * @param {Moment} at
 * @param {RunEvent} event
 */
export function viewAsOf(at, event) {
  return handlersOf(at).findLast(({ index }) => index <= event.index)?.state;
}
