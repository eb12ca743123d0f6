// Part 6b: a coordinator that assigns the tasks of a MapReduce job to workers.

/** @import {Names} from '../../../../viewer/page/text/names.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Tone} from '../../../../viewer/page/topics/rows.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
/** @import {Attempt} from './attempts.js' */
import { countOf, listOf } from '../../../../viewer/page/text/format.js';
import { chip, listRow, row } from '../../../../viewer/page/topics/rows.js';
import { present, unique } from '../../../../viewer/page/util/lists.js';
import { attemptsOf, taskName, tasksOfJob } from './attempts.js';
import { tileRow } from './task_tiles.js';
import { boardRowsInTour } from './tour_cards.js';

/** In a larger cluster, the coordinator shares its tier, and the tiles go below the scene. */
const maxNodesWithWideCoordinator = 5;

const maxTaskChips = 8;
const maxSetbacksInEvidence = 4;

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
    board: (at) => (hasRoomForTiles(at) ? [] : [tileRow(at)]),
    covers: ['outputs'],
  },
  evidence,

  sandbox: {
    steps: [
      'Start the job. Leave one worker waiting, and finish other tasks until its task gets a backup.',
      'Crash a worker that has finished a map task, and wait until that task runs again.',
      'Finish the remaining tasks.',
    ],
    progress,
    lesson:
      'A map task’s output is on its worker, so a crash undoes finished work. Tasks are ' +
      'deterministic, which lets the coordinator run one again, or twice at once, and count it once.',
  },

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
    return row('the job', chip(`is done: ${end.content.records} records`, 'good'));
  }
  return row('the job', chip(`has failed because of ${taskName(end.content)}`, 'bad'));
}

/** @param {Moment} at */
function workerRows(at) {
  const own = attemptsOf(at).filter(({ worker }) => worker === at.id);
  const lastCrash = at.isDown ? at.own('crash').at(-1) : undefined;
  if (lastCrash) {
    const lost = own.filter(({ end }) => end?.index === lastCrash.index);
    return [listRow('held or ran', taskChips(lost, 'bad'), 'no task')];
  }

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
  if (attempts.length > maxTaskChips) return [chip(countOf(attempts.length, 'task'), tone)];
  return attempts.map(({ task }) => chip(task, tone));
}

/**
 * Returns the starts and ends of the latest attempts that have gone wrong.
 * @param {Moment} failure
 */
function evidence(failure) {
  const setbacks = attemptsOf(failure).filter(({ state }) =>
    ['failed', 'unreachable', 'lost'].includes(state),
  );
  return present(setbacks.slice(-maxSetbacksInEvidence).flatMap(({ start, end }) => [start, end]));
}

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  const attempts = attemptsOf(at);
  /** @param {Attempt} attempt */
  const othersBefore = (attempt) => {
    // We need the states that the earlier attempts had when this one started.
    const earlier = attemptsOf(at.after(attempt.start)).slice(0, -1);
    return earlier.filter(({ task }) => task === attempt.task);
  };

  const repeats = attempts.filter(
    (each, position) => attempts.findIndex(({ task }) => task === each.task) < position,
  );
  const backup = repeats.find((attempt) =>
    othersBefore(attempt).some(({ state }) => state === 'running'),
  );
  if (!backup) return { doneCount: 0 };

  const reruns = repeats.filter((attempt) =>
    othersBefore(attempt).every(({ state }) => state === 'lost'),
  );
  if (reruns.length === 0) return { doneCount: 1 };

  const end = at.all('emit JobDone').at(0);
  if (!end) return { doneCount: 2 };

  const repeated = listOf(unique(reruns.map(({ task }) => task)));
  const outcome =
    `${at.tag(backup.worker)} ran a backup of ${backup.task}, and ${repeated} ran again after a ` +
    `crash. The job still reports ${end.content.records} records, counting each of its ` +
    `${tasksOfJob(at).length} tasks once.`;
  return { doneCount: 3, outcome };
}
