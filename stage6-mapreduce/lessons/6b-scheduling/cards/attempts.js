// Reconstructs the attempts of a MapReduce job. We use only what workers tell their applications
// and hear from them, so this works whatever messages a solution has.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
import { range } from '../../../../viewer/page/util/lists.js';

/**
 * An attempt is *lost* if its worker has crashed, either while running it or while holding the
 * output of a finished map task. It is *abandoned* if the worker has moved on without finishing.
 * @typedef {'running' | 'done' | 'failed' | 'unreachable' | 'lost' | 'abandoned'} AttemptState
 */

/**
 * @typedef {object} Attempt
 * @property {string} task such as "map 3"
 * @property {number} worker
 * @property {AttemptState} state
 * @property {boolean} hasFinished whether it is done, or was before it got lost
 * @property {RunEvent} start
 * @property {RunEvent} [end] the event that has put it into its state
 */

/** @type {Record<string, AttemptState>} the state that each of a worker's inputs leads to */
const outcomes = { Executed: 'done', Failed: 'failed', Unreachable: 'unreachable' };

/**
 * Returns a name such as "map 3".
 * @param {{task: {phase: string, number: number}}} content
 */
export function taskName({ task }) {
  return `${task.phase} ${task.number}`;
}

/**
 * Returns the names of all tasks of the job, or none if it hasn't been started.
 * @param {Moment} at
 */
export function tasksOfJob(at) {
  const job = at.all('input StartJob').at(-1)?.content;
  if (!job) return [];

  const mapTasks = range(job.splits.length).map((number) => `map ${number}`);
  return [...mapTasks, ...range(job.reduce_tasks).map((number) => `reduce ${number}`)];
}

/**
 * Returns all attempts so far, in the order in which they have started.
 * @param {Moment} at
 */
export function attemptsOf(at) {
  const inputs = Object.keys(outcomes).map((name) => `input ${name}`);
  /** @type {Attempt[]} */
  const attempts = [];

  for (const event of at.all('emit Execute', 'emit Released', 'crash', ...inputs)) {
    for (const attempt of attempts.filter(({ worker }) => worker === event.node)) {
      const state = stateAfter(attempt, event);
      if (state !== attempt.state) Object.assign(attempt, { state, end: event });
      if (state === 'done') attempt.hasFinished = true;
    }

    if (event.name === 'Execute') attempts.push(attemptStartedBy(event));
  }
  return attempts;
}

/**
 * @param {RunEvent} start
 * @returns {Attempt}
 */
function attemptStartedBy(start) {
  const task = taskName(start.content);
  return { task, worker: start.node, state: 'running', hasFinished: false, start };
}

/**
 * @param {Attempt} attempt
 * @param {RunEvent} event a later event at the attempt's worker
 * @returns {AttemptState}
 */
function stateAfter({ task, state }, { kind, name }) {
  const holdsOutput = state === 'done' && task.startsWith('map');
  if (kind === 'crash') return state === 'running' || holdsOutput ? 'lost' : state;

  if (state !== 'running') return state;
  return kind === 'input' ? outcomes[name] : 'abandoned';
}
