// The coordinator's card in the tour of 6b. It shows what our coordinator has heard so far, which
// lags behind what the workers have done.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { taskName, tasksOfJob } from './attempts.js';

/** @typedef {{worker: number, attempt: number, verb: keyof typeof tones}} Assignment */

const tones = /** @type {const} */ ({ runs: 'busy', done: 'good', lost: 'bad' });

/**
 * Shows a tile for each map task. The tour ends before the reduce tasks begin.
 * @param {Moment} at
 */
export function boardRowsInTour(at) {
  const assignments = knownAssignments(at);
  const mapTasks = tasksOfJob(at).filter((task) => task.startsWith('map'));

  const tiles = mapTasks.map((task) => {
    const assignment = assignments.get(task);
    if (!assignment) return chip(`${task}\nwaiting`, 'tile vacant');

    const { worker, verb } = assignment;
    return chip(`${task}\n${verb} on ${at.tag(worker)}`, `tile ${tones[verb]}`);
  });
  return [row('', ...tiles)];
}

/**
 * Returns the latest assignment of each task.
 * @param {Moment} at
 */
function knownAssignments(at) {
  /** @type {Map<string, Assignment>} */
  const byTask = new Map();

  const events = at.own('send AssignTask', 'deliver Heartbeat', 'fire WorkerTimeout');
  for (const { name, peer, content } of events) {
    const assignments = [...byTask.values()];

    if (name === 'AssignTask') {
      byTask.set(taskName(content.what), { worker: peer, attempt: content.attempt, verb: 'runs' });
    } else if (name === 'WorkerTimeout') {
      const lost = assignments.filter(({ worker }) => worker === content.worker);
      for (const assignment of lost) assignment.verb = 'lost';
    } else if (content.outcome) {
      const reported = assignments.find(({ attempt }) => attempt === content.attempt);
      if (reported) reported.verb = 'done';
    }
  }
  return byTask;
}
