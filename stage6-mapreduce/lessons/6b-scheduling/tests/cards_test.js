// Tests what the coordinator's card says about lost map outputs, and what a verdict adds to it.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
import { Citations } from '../../../../viewer/page/run/citations.js';
import { cardText, endOf } from '../../../../viewer/tests/support/cards.js';
import { displayWith } from '../../../../viewer/tests/support/displays.js';
import {
  assertEqual,
  assertIncludes,
  check,
  finishReport,
} from '../../../../viewer/tests/support/report.js';
import { topic } from '../cards/topic.js';

/** @type {Record<string, Partial<RunEvent>>} the events of a job with one task in each phase */
const job = {
  start: { kind: 'input', node: 1, name: 'StartJob', content: { splits: [[2]], reduce_tasks: 1 } },
  mapStarts: {
    kind: 'emit',
    node: 2,
    name: 'Execute',
    content: { task: { phase: 'map', number: 0 } },
  },
  mapEnds: { kind: 'input', node: 2, name: 'Executed', content: { records: 1 } },
  mapperCrashes: { kind: 'crash', node: 2 },
  reduceStarts: {
    kind: 'emit',
    node: 3,
    name: 'Execute',
    content: { task: { phase: 'reduce', number: 0 } },
  },
  reduceEnds: { kind: 'input', node: 3, name: 'Executed', content: { records: 1 } },
  isAnnounced: { kind: 'emit', node: 1, name: 'JobDone', content: { records: 1 } },
};

/**
 * Returns the coordinator's card after the map task has finished, and then these events.
 * @param {...Partial<RunEvent>} ending
 */
function coordinatorAfter(...ending) {
  const nouns = { 1: 'coordinator', 2: 'worker', 3: 'worker' };
  const display = displayWith({ topic }, nouns);
  const events = [job.start, job.mapStarts, job.mapEnds, ...ending];
  return cardText(display, endOf(display, [1, 2, 3], events));
}

check('the coordinator shows that a crash has undone a finished map task', () => {
  const card = coordinatorAfter(job.mapperCrashes);
  assertIncludes(card, 'map 0 lost on W2 | reduce 0 not started');
});

check('a lost map output stops mattering once the job is complete', () => {
  const card = coordinatorAfter(
    job.reduceStarts,
    job.mapperCrashes,
    job.reduceEnds,
    job.isAnnounced,
  );
  assertIncludes(card, 'map 0 was done on W2');
});

check('a lost map output still matters if the end of the job is announced too early', () => {
  const card = coordinatorAfter(job.reduceStarts, job.mapperCrashes, job.isAnnounced);
  assertIncludes(card, 'map 0 lost on W2');
});

check('a worker lists a task once, however many attempts it has made at it', () => {
  const display = displayWith({ topic }, { 1: 'coordinator', 2: 'worker' });
  const events = [job.start, job.mapStarts, job.mapEnds, job.mapStarts, job.mapEnds];
  const card = cardText(display, endOf(display, [2, 1], events));
  assertEqual(card, 'runs | nothing | outputs | map 0');
});

check('the task that a verdict names has a tile, however many tasks there are', () => {
  const cited = new Citations({ values: ['{"phase":"map","number":7}'] });
  const display = displayWith({ topic }, { 1: 'coordinator' }, { cited });
  const start = { ...job.start, content: { splits: Array(200).fill([2]), reduce_tasks: 1 } };
  assertIncludes(cardText(display, endOf(display, [1], [start])), 'map 7 not started');
});

finishReport();
