// A tile for each task of a MapReduce job. The coordinator has no view, so the tiles show what the
// workers have really done.

import { aboutEvent, chip, latest, moreChip, row } from '../../../../viewer/page/topics/rows.js';
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Tone} from '../../../../viewer/page/topics/rows.js' */
/** @import {Attempt, AttemptState} from './attempts.js' */
import { present } from '../../../../viewer/page/util/lists.js';
import { attemptsOf, tasksOfJob } from './attempts.js';

const maxTiles = 13;

/**
 * Returns the tiles of the job. If there are too many, it prefers those of the tasks that a verdict
 * names, and then those of eventful ones.
 * @param {Moment} at
 */
export function tileRow(at) {
  const attempts = attemptsOf(at);
  const job = { isComplete: isJobComplete(at, attempts) };
  const tiles = tasksOfJob(at).map((task) => {
    const own = attempts.filter((attempt) => attempt.task === task);
    return tileOf(task, own, statusOf(at, own, job));
  });

  const cited = tiles.filter(({ task }) => isCited(at, task));
  const eventful = latest(tiles, maxTiles, ({ isEventful }) => isEventful);
  const candidates = tiles.filter((tile) => cited.includes(tile) || eventful.includes(tile));

  const shown = latest(candidates, maxTiles, (tile) => cited.includes(tile));
  const chips = shown.map(({ text, tone, news }) => aboutEvent(news, chip(text, `tile ${tone}`)));
  return row('on the workers', ...chips, moreChip(tiles.length - shown.length, 'tile vacant'));
}

/**
 * @param {Moment} at
 * @param {string} task such as "map 3"
 */
function isCited(at, task) {
  const [phase, number] = task.split(' ');
  return at.cited.quotes({ phase, number: Number(number) });
}

/**
 * A coordinator with a bug may announce the end too early, so we also look at the reduce tasks.
 * @param {Moment} at
 * @param {Attempt[]} attempts
 */
function isJobComplete(at, attempts) {
  const doneTasks = withState(attempts, 'done').map(({ task }) => task);
  const reduceTasks = tasksOfJob(at).filter((task) => task.startsWith('reduce'));
  return at.all('emit JobDone').length > 0 && reduceTasks.every((task) => doneTasks.includes(task));
}

/**
 * Says where a task is done, runs or was lost, in that order of preference.
 * @param {Moment} at
 * @param {Attempt[]} attempts those of this task
 * @param {{isComplete: boolean}} job
 * @returns {{text: string, tone: Tone}}
 */
function statusOf(at, attempts, job) {
  const done = withState(attempts, 'done').at(0);
  if (done) return { text: `done on ${at.tag(done.worker)}`, tone: 'good' };

  const runners = withState(attempts, 'running').map(({ worker }) => at.tag(worker));
  if (runners.length > 0) return { text: `runs on ${runners.join(', ')}`, tone: 'busy' };

  // Once the job is complete, it no longer matters that a finished task's output has been lost.
  const finished = attempts.find(({ hasFinished }) => hasFinished);
  if (finished && job.isComplete) {
    return { text: `was done on ${at.tag(finished.worker)}`, tone: 'good' };
  }

  const lost = withState(attempts, 'lost').at(-1);
  if (lost) return { text: `lost on ${at.tag(lost.worker)}`, tone: 'bad' };

  const hasFailed = withState(attempts, 'failed').length > 0;
  const text = attempts.length > 0 ? 'not running' : 'not started';
  return { text, tone: hasFailed ? 'bad' : 'vacant' };
}

/**
 * @param {string} task
 * @param {Attempt[]} attempts those of this task
 * @param {{text: string, tone: Tone}} status
 */
function tileOf(task, attempts, { text, tone }) {
  const failureCount = withState(attempts, 'failed').length;
  const lines = present([
    task,
    text,
    failureCount > 0 && `failed ${failureCount}×`,
    failureCount === 0 && attempts.length > 1 && `${attempts.length} attempts`,
  ]);

  const isEventful = attempts.length > 1 || tone === 'bad' || tone === 'busy';
  const changes = attempts.map(({ start, end }) => end ?? start);
  const news = changes.toSorted((one, other) => one.index - other.index).at(-1);
  return { task, text: lines.join('\n'), tone, isEventful, news };
}

/**
 * @param {Attempt[]} attempts
 * @param {AttemptState} state
 */
function withState(attempts, state) {
  return attempts.filter((attempt) => attempt.state === state);
}
