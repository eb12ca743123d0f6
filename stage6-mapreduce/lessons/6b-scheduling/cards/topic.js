// Part 6b: a coordinator that assigns the tasks of a MapReduce job to workers.

/** @import {Names} from '../../../../viewer/page/text/names.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Tone} from '../../../../viewer/page/topics/rows.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
/** @import {Attempt} from './attempts.js' */
import { countOf } from '../../../../viewer/page/text/format.js';
import { responseChip } from '../../../../viewer/page/topics/requests.js';
import { aboutEvent, chip, listRow, row } from '../../../../viewer/page/topics/rows.js';
import { unique } from '../../../../viewer/page/util/lists.js';
import { attemptsOf, taskName, tasksOfJob } from './attempts.js';
import { task } from './task.js';
import { tileRow } from './task_tiles.js';
import { boardRowsInTour } from './tour_cards.js';

/** In a larger cluster, the coordinator shares its tier, and the tiles go below the scene. */
const maxNodesWithWideCoordinator = 5;

const maxTaskChips = 8;

/** @type {Topic} */
export const topic = {
  timer: { name: 'WorkerTimeout', legend: 'time until a silent worker counts as dead' },
  words: {
    StartJob: () => 'start the job',
    Heartbeat: heartbeatWords,
    AssignTask: assignmentWords,
    Execute: (what) => `starts ${taskName(what)}`,
    Executed: () => 'finish the task',
    WorkerTimeout: ({ worker }, names) => `no word from ${names.tag(worker)}:\npresumed dead`,
    JobDone: ({ records }) => `the job is done: ${records} records`,
    JobFailed: (content) => `the job has failed because of ${taskName(content)}`,
  },

  nounOf: (end) => (end.own('input StartJob').length > 0 ? 'coordinator' : 'worker'),
  cards: {
    node: (at) => (at.noun === 'coordinator' ? coordinatorRows(at) : workerRows(at)),
    disk: crashRows,
    board: (at) => (hasRoomForTiles(at) ? [] : [tileRow(at)]),
    covers: ['outputs'],
  },

  sandbox: task,

  tour: {
    cards: { node: (at) => (at.noun === 'coordinator' ? boardRowsInTour(at) : workerRows(at)) },
  },
};

/** @param {{outcome: object | null}} heartbeat */
function heartbeatWords({ outcome }) {
  if (outcome === null) return 'I am alive';
  return 'Executed' in outcome ? 'my task is done' : undefined;
}

/**
 * @param {{what: {task: {phase: string, number: number}, sources: number[]}}} assignment
 * @param {Names} names
 */
function assignmentWords({ what }, names) {
  const sources = unique(what.sources).map((id) => names.tag(id));
  const origin = sources.length > 0 ? `,\nreading from ${sources.join(', ')}` : '';
  return `run ${taskName(what)}${origin}`;
}

/** @param {Moment} at */
function hasRoomForTiles({ nodes }) {
  return nodes.length <= maxNodesWithWideCoordinator;
}

/** @param {Moment} at */
function coordinatorRows(at) {
  if (tasksOfJob(at).length === 0) return [row('', chip('no job yet', 'vacant'))];
  return [jobRow(at), hasRoomForTiles(at) && tileRow(at)];
}

/** @param {Moment} at */
function jobRow(at) {
  const end = at.own('emit JobDone', 'emit JobFailed').at(-1);
  if (!end) return row('the job', chip('is running', 'busy'));
  if (end.name === 'JobDone') {
    return row(
      'the job',
      responseChip(at, end, `is reported done: ${end.content.records} records`),
    );
  }
  const failure = chip(`is reported failed because of ${taskName(end.content)}`, 'bad');
  return row('the job', aboutEvent(end, failure));
}

/**
 * Shows the tasks that a worker that is down was running, or whose outputs it held.
 * @param {Moment} at
 */
function crashRows(at) {
  const crash = at.isDown && at.noun === 'worker' ? at.own('crash').at(-1) : undefined;
  if (!crash) return null;

  const lost = attemptsOf(at).filter(({ end }) => end?.index === crash.index);
  return [listRow('lost in the crash', taskChips(lost, 'bad'), 'no task')];
}

/** @param {Moment} at */
function workerRows(at) {
  if (at.isDown) return [];

  const own = attemptsOf(at).filter(({ worker }) => worker === at.id);
  const running = own.filter(({ state }) => state === 'running');
  const done = own.filter(({ state }) => state === 'done');
  const isReleased = at.own('crash', 'emit Released').at(-1)?.name === 'Released';

  return [
    listRow('runs', taskChips(running, 'busy'), 'nothing'),
    listRow('outputs', taskChips(done, 'good'), 'none'),
    isReleased && row('', chip('released')),
  ];
}

/**
 * @param {Attempt[]} attempts
 * @param {Tone} tone
 */
function taskChips(attempts, tone) {
  // A worker may have made several attempts at one task.
  const tasks = unique(attempts.map(({ task }) => task));
  if (tasks.length > maxTaskChips) return [chip(countOf(tasks.length, 'task'), tone)];

  return tasks.map((task) => {
    const attempt = attempts.findLast((each) => each.task === task);
    return aboutEvent(attempt?.end ?? attempt?.start, chip(task, tone));
  });
}
