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

check('the coordinator shows that a crash has undone a finished map task', () => {
  const display = displayWith({ topic: 'scheduling' }, { 1: 'coordinator', 2: 'worker' });
  const end = endOf(
    display,
    [1, 2],
    [
      { kind: 'input', node: 1, name: 'StartJob', content: { splits: [[2]], reduce_tasks: 1 } },
      { kind: 'emit', node: 2, name: 'Execute', content: { task: { phase: 'map', number: 0 } } },
      { kind: 'input', node: 2, name: 'Executed', content: { records: 1 } },
      { kind: 'crash', node: 2 },
    ],
  );

  assertIncludes(
    textOf(display.part.topic.cards?.node(end)),
    'map 0 lost on W2 | reduce 0 waiting',
  );
});

check('a lost map output stops mattering only once the job is really complete', () => {
  const display = displayWith(
    { topic: 'scheduling' },
    { 1: 'coordinator', 2: 'worker', 3: 'worker' },
  );
  /** @type {Partial<RunEvent>[]} */
  const beginning = [
    { kind: 'input', node: 1, name: 'StartJob', content: { splits: [[2]], reduce_tasks: 1 } },
    { kind: 'emit', node: 2, name: 'Execute', content: { task: { phase: 'map', number: 0 } } },
    { kind: 'input', node: 2, name: 'Executed', content: { records: 1 } },
    { kind: 'emit', node: 3, name: 'Execute', content: { task: { phase: 'reduce', number: 0 } } },
    { kind: 'crash', node: 2 },
  ];
  /** @type {Partial<RunEvent>} */
  const reduced = { kind: 'input', node: 3, name: 'Executed', content: { records: 1 } };
  /** @type {Partial<RunEvent>} */
  const announced = { kind: 'emit', node: 1, name: 'JobDone', content: { records: 1 } };

  /** @param {Partial<RunEvent>[]} ending */
  const cardAfter = (ending) =>
    textOf(display.part.topic.cards?.node(endOf(display, [1, 2, 3], [...beginning, ...ending])));
  assertIncludes(cardAfter([reduced, announced]), 'map 0 was done on W2');
  assertIncludes(cardAfter([announced]), 'map 0 lost on W2');
});

check('a log counts toward a majority even while its server is down', () => {
  const cited = new Citations({ values: ['a'] });
  const display = displayWith(
    { topic: 'persistence' },
    { 1: 'server', 2: 'server', 3: 'server' },
    { cited },
  );
  const log = [{ term: 1, command: 'a' }];
  const end = endOf(
    display,
    [1, 2, 3],
    [
      { kind: 'start', node: 1, state: { log, commit_index: 1 } },
      { kind: 'start', node: 2, state: { log, commit_index: 0 } },
      { kind: 'crash', node: 2 },
    ],
  );

  assertEqual(textOf(display.part.topic.cards?.board?.(end)), 'a is on | S1 | S2 | committed');
});

check('a client shows the call that has ended last, however many have begun since', () => {
  const display = displayWith({ topic: 'rpc' }, { 7: 'client' });
  /** @type {Partial<RunEvent>[]} */
  const calls = [1, 2, 3, 4, 5].map((tag) => ({
    kind: 'input',
    node: 7,
    name: 'Call',
    content: { tag, body: `call ${tag}` },
  }));
  const end = endOf(
    display,
    [7],
    [...calls, { kind: 'emit', node: 7, name: 'Returned', content: { tag: 1, result: 'x' } }],
  );

  assertIncludes(textOf(display.part.topic.cards?.node(end)), 'call 1 | returned "x"');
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
