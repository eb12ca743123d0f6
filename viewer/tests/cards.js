// Tests that cards are true in runs other than the tours. These runs have only the inputs, outputs
// and faults that every solution shares.

/** @import {Display} from '../page/display.js' */
/** @import {RunEvent} from '../page/run/events.js' */
/** @import {Rows} from '../page/topics/rows.js' */
import { Citations } from '../page/run/citations.js';
import { EventLog } from '../page/run/event_log.js';
import { createEvent } from '../page/run/events.js';
import { Moment } from '../page/topics/moment.js';
import { present } from '../page/util/lists.js';
import { displayWith } from './support/displays.js';
import { assertEqual, assertIncludes, check, finishReport, started } from './support/report.js';

await started();

/**
 * Returns the end of a run, as one node sees it.
 * @param {Display} display
 * @param {number[]} nodes the first of them is the one whose view we take
 * @param {Partial<RunEvent>[]} events
 */
function endOf(display, nodes, events) {
  const log = new EventLog(nodes);
  for (const [index, event] of events.entries()) log.append(createEvent({ ...event, index }));
  return new Moment(log, display, events.length - 1, nodes[0]);
}

/** @param {Rows | null | undefined} rows */
function textOf(rows) {
  const texts = present(rows ?? []).flatMap(({ title, chips }) => [
    title,
    ...chips.map(({ text }) => text),
  ]);
  return texts.filter(Boolean).join(' | ').replaceAll('\n', ' ');
}

/**
 * Returns the text of the card that the topic shows for the node.
 * @param {Display} display
 * @param {Moment} moment
 */
function cardText(display, moment) {
  return textOf(display.part.topic.cards?.node(moment));
}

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
  const display = displayWith({ topic: 'scheduling' }, nouns);
  const events = [job.start, job.mapStarts, job.mapEnds, ...ending];
  return cardText(display, endOf(display, [1, 2, 3], events));
}

check('the coordinator shows that a crash has undone a finished map task', () => {
  const card = coordinatorAfter(job.mapperCrashes);
  assertIncludes(card, 'map 0 lost on W2 | reduce 0 waiting');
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

const entry = { term: 1, command: 'a' };

/**
 * Returns the board of three Raft servers after the first has committed an entry, and these events.
 * @param {...Partial<RunEvent>} ending
 */
function raftBoardAfter(...ending) {
  const cited = new Citations({ values: [entry.command] });
  const nouns = { 1: 'server', 2: 'server', 3: 'server' };
  const display = displayWith({ topic: 'persistence' }, nouns, { cited });

  /** @type {Partial<RunEvent>} */
  const commit = { kind: 'start', node: 1, state: { log: [entry], commit_index: 1 } };
  const end = endOf(display, [1, 2, 3], [commit, ...ending]);
  return textOf(display.part.topic.cards?.board?.(end));
}

check('a log counts toward a majority even while its server is down', () => {
  const board = raftBoardAfter(
    { kind: 'start', node: 2, state: { log: [entry], commit_index: 0 } },
    { kind: 'crash', node: 2 },
  );
  assertEqual(board, 'a is on | S1 | S2 | committed');
});

check('the board blames a server that commits an entry that a majority never had', () => {
  assertIncludes(raftBoardAfter(), 'no majority, yet S1 has committed it');
});

check('the board blames a server that drops a committed entry, and not the leader', () => {
  const board = raftBoardAfter(
    { kind: 'start', node: 2, state: { log: [entry], commit_index: 1 } },
    { kind: 'deliver', node: 2, state: { log: [], commit_index: 1 } },
  );
  assertIncludes(board, 'committed, but gone from S2');
});

/**
 * Returns the end of a run in which client 7 has made five calls, followed by these events.
 * @param {Display} display
 * @param {...Partial<RunEvent>} ending
 */
function afterFiveCalls(display, ...ending) {
  /** @type {Partial<RunEvent>[]} */
  const calls = [1, 2, 3, 4, 5].map((tag) => ({
    kind: 'input',
    node: 7,
    name: 'Call',
    content: { tag, body: `call ${tag}` },
  }));
  return endOf(display, [7], [...calls, ...ending]);
}

/** @type {(name: string, tag: number) => Partial<RunEvent>} */
const outcome = (name, tag) => ({ kind: 'emit', node: 7, name, content: { tag, result: 'x' } });

check('a client shows the call that has ended last, however many have begun since', () => {
  const display = displayWith({ topic: 'rpc' }, { 7: 'client' });
  const end = afterFiveCalls(display, outcome('Returned', 1));
  assertIncludes(cardText(display, end), 'call 1 | returned "x"');
});

/**
 * Returns the tag of the overdue call, if the verdict names client 7.
 * @param {...Partial<RunEvent>} ending
 */
function overdueTagAfter(...ending) {
  const display = displayWith({ topic: 'rpc' }, {}, { cited: new Citations({ nodes: [7] }) });
  return display.part.topic.overdueRequest?.(afterFiveCalls(display, ...ending))?.input.content.tag;
}

check('the oldest open call is overdue, even if an older one has timed out', () => {
  assertEqual(overdueTagAfter(outcome('Unknown', 1), outcome('Returned', 2)), 3);
});

check('once all calls have ended, the oldest one without a result is overdue', () => {
  const timeouts = [5, 2, 3, 4].map((tag) => outcome('Unknown', tag));
  assertEqual(overdueTagAfter(outcome('Returned', 1), ...timeouts), 2);
});

check('a call that is lost in a crash is not overdue', () => {
  assertEqual(overdueTagAfter({ kind: 'crash', node: 7 }), undefined);
});

check('a client shows the overdue call, however many have begun since', () => {
  const cited = new Citations({ overdueInput: 0 });
  const display = displayWith({ topic: 'rpc' }, { 7: 'client' }, { cited });
  assertIncludes(cardText(display, afterFiveCalls(display)), 'call 1 | waiting');
});

check('the deliveries of a member that lags still line up with the others', () => {
  const display = displayWith({ topic: 'ordering' }, { 1: 'member', 2: 'member' });
  /** @type {(node: number, text: string) => Partial<RunEvent>} */
  const delivery = (node, text) => ({
    kind: 'emit',
    node,
    name: 'Delivered',
    content: { from: 1, text },
  });
  const end = endOf(
    display,
    [1, 2],
    [
      { kind: 'input', node: 1, name: 'Multicast', content: { text: 'a' } },
      delivery(1, 'a'),
      delivery(2, 'a'),
      delivery(1, 'b'),
    ],
  );

  const [, ...members] = present(display.part.topic.cards?.board?.(end) ?? []);
  const looks = members.map(({ chips }) => chips.map(({ look }) => look));
  assertEqual(looks, [
    ['cell good', 'cell good'],
    ['cell good', 'cell vacant'],
  ]);
});

finishReport();
