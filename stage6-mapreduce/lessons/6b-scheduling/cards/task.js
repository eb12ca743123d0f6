// The task of 6b's sandbox: make tasks run more than once, and see each counted once.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Obstacle, Task} from '../../../../viewer/page/topics/tasks.js' */
/** @import {Attempt} from './attempts.js' */
import { between } from '../../../../viewer/page/topics/progress.js';
import { isolationsOf } from '../../../../viewer/page/topics/tasks.js';
import { attemptsOf, tasksOfJob } from './attempts.js';

/**
 * @typedef {object} Evidence
 * @property {Attempt} backup
 * @property {Attempt} lost a finished map task, whose worker has crashed
 * @property {RunEvent} end
 */

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Start the job. Leave one worker waiting, and finish other tasks until its task gets a backup.',
      find: backups,
    },
    {
      text: 'Crash a worker that has finished a map task, and wait until that task runs again.',
      find: lostOutputs,
    },
    {
      text: 'Finish the remaining tasks.',
      find: (at) => at.all('emit JobDone').map((end) => ({ end })),
    },
  ],
  obstacle,
  outcome: (at, { backup, lost, end }) =>
    `${at.tag(backup.worker)} ran a backup of ${backup.task}, and ${lost.task} ran again after ` +
    `${at.tag(lost.worker)} had crashed with its output. The job still reports ` +
    `${end.content.records} records, counting each of its ${tasksOfJob(at).length} tasks once.`,
  lesson:
    'A map task’s output is on its worker, so a crash undoes finished work. Tasks are ' +
    'deterministic, which lets the coordinator run one again, or twice at once, and count it once.',
};

/** @param {Moment} at */
function endOfJob(at) {
  return at.all('emit JobDone', 'emit JobFailed').at(0);
}

/**
 * Leaves out whatever has happened after the end of the job.
 * @param {Moment} at
 */
function duringJob(at) {
  const end = endOfJob(at);
  return end ? at.after(end) : at;
}

/** @param {Moment} at */
function backups(at) {
  const attempts = attemptsOf(duringJob(at));
  const isolations = isolationsOf(at);

  /**
   * The coordinator takes an isolated worker for dead, so its task gets a rerun instead.
   * @param {Attempt} original
   * @param {RunEvent} event
   */
  const hasBeenCutOff = ({ worker, start }, event) =>
    isolations.some(
      ({ node, begin, end }) =>
        node === worker && begin.index < event.index && start.index < (end?.index ?? Infinity),
    );

  const backup = attempts.find(({ task, start }) => {
    const earlier = attempts.filter((each) => each.task === task && each.start.index < start.index);
    if (earlier.length === 0) return false;

    // We need the states that the earlier attempts had when this one started.
    const others = attemptsOf(at.after(start)).slice(0, -1);
    return others.some(
      (other) => other.task === task && other.state === 'running' && !hasBeenCutOff(other, start),
    );
  });
  return backup ? [{ backup }] : [];
}

/** @param {Moment} at */
function lostOutputs(at) {
  const attempts = attemptsOf(duringJob(at));

  const lost = attempts.find(({ task, state, hasFinished, end: crash }) => {
    if (state !== 'lost' || !hasFinished || !crash) return false;
    return attempts.some((each) => each.task === task && each.start.index > crash.index);
  });
  return lost ? [{ lost }] : [];
}

/**
 * @param {Moment} at
 * @param {number} doneCount
 * @returns {Obstacle | undefined}
 */
function obstacle(at, doneCount) {
  if (endOfJob(at))
    return { reason: `The only job has ended before step ${doneCount + 1} was done.` };

  const start = at.all('input StartJob').at(0);
  if (!start) return undefined;

  const coordinator = at.of(start.node);
  const hasCrashed = between(coordinator.own('crash'), start).length > 0;
  if (!hasCrashed || coordinator.own('persist').length > 0) return undefined;
  return { reason: 'The coordinator has crashed, and the only job was in its memory alone.' };
}
