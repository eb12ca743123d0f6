// Tests how the page reads a trace, simplifies it, and follows the values in its states.

/** @import {TraceHead} from '../page/run/trace.js' */
import { changesBetween, rootOf, valueAt } from '../page/run/paths.js';
import { Simplifier } from '../page/run/simplify.js';
import { States } from '../page/run/states.js';
import { readTrace } from '../page/run/trace.js';
import { withoutBinary } from '../page/text/format.js';
import { assertEqual, assertThrows, check, finishReport, started } from './support/report.js';

await started();

const largeId = 2 ** 32 - 1;

/** @param {...object} lines */
function jsonLines(...lines) {
  return lines.map((line) => JSON.stringify(line)).join('\n');
}

/**
 * Simplifies a run of one event that has these commands.
 * @param {Partial<TraceHead>} verdict
 * @param {string[]} commands
 */
function simplify(verdict, commands) {
  const head = { nodes: [1, largeId, 4], violation: 'an entry is lost', ...verdict };
  const event = { node: largeId, content: { leader: '0xffffffff', term: largeId, commands } };
  const trace = readTrace(jsonLines(head, event, { events: 1 }));

  new Simplifier(trace).apply(trace, { outages: [], roles: [], timers: [] });
  return { head: trace.head, event: trace.events[0] };
}

check('a failed run gets simple ids and values', () => {
  const violation = 'server 0xffffffff has "c 1 xx"';
  const { head, event } = simplify({ violation }, ['c 1 xx', 'c 2 x']);

  assertEqual(head.nodes, [1, 5, 4]);
  assertEqual(head.violation, 'server 5 has "c 1"');
  assertEqual(event.node, 5);
  assertEqual(event.content, { leader: 5, term: largeId, commands: ['c 1', 'c 2'] });
});

const whenPaddingMatters = [
  { reason: 'two differ only in its length', verdict: {}, commands: ['c 1 xx', 'c 1 x'] },
  { reason: 'another one lacks only that', verdict: {}, commands: ['c 1 xx', 'c 1'] },
  { reason: 'the failure is about costs', verdict: { kind: 'cost' }, commands: ['c 1 xx', 'c 2'] },
];

for (const { reason, verdict, commands } of whenPaddingMatters) {
  check(`values keep their padding if ${reason}`, () => {
    assertEqual(simplify(verdict, commands).event.content.commands, commands);
  });
}

check('a trace without its final count is rejected', () => {
  assertThrows(() => readTrace(jsonLines({ nodes: [1] }, { kind: 'start', node: 1 })));
});

check('a trace with fewer events than its final count is rejected', () => {
  const text = jsonLines({ nodes: [1] }, { kind: 'start', node: 1 }, { events: 2 });
  assertThrows(() => readTrace(text));
});

check('a verdict, a finding and the key of a map agree on a simple id', () => {
  const head = { nodes: [1, largeId], violation: 'server 0xffffffff is late' };
  const members = { next_: { '["0xffffffff"]': 2 } };
  const trace = readTrace(jsonLines(head, { node: 1, state: {}, members }, { events: 1 }));
  const explanation = [{ event: 1, text: 'next_["0xffffffff"] is 2 at node 0xffffffff' }];

  new Simplifier(trace).apply(trace, { outages: [], roles: [], timers: [], explanation });
  assertEqual(explanation[0].text, 'next_[2] is 2 at node 2');
  assertEqual(new States(trace.events).after(1, 'members', 0)?.json, '{"next_":{"[2]":2}}');
});

/** @param {number} next */
const withNext = (next) => ({ term_: 1, followers_: { '[4]': { next, name: 'a",]}' } } });

const { events: steps } = readTrace(
  jsonLines(
    { nodes: [7] },
    { kind: 'start', node: 7, state: {} },
    { kind: 'deliver', node: 7, state: {}, members: withNext(2) },
    { kind: 'deliver', node: 7, state: {}, members: withNext(1) },
    { kind: 'deliver', node: 7, state: {} },
    { kind: 'crash', node: 7 },
    { kind: 'start', node: 7, state: {} },
    { kind: 'deliver', node: 7, state: {}, members: null },
    { events: 7 },
  ),
);
const states = new States(steps);

check('a step changes a member under its name in C++', () => {
  const change = { path: 'followers_[4].next', before: '2', after: '1' };
  assertEqual(states.changesIn(steps[2], 'members'), [change]);
  assertEqual(states.changesIn(steps[3], 'members'), []);
});

check('the changes of a step are unknown unless both of its states are known', () => {
  assertEqual(states.changesIn(steps[1], 'members'), null);
  assertEqual(states.changesIn(steps[6], 'members'), null);
});

check('a history has crashes and gaps, and credits no step without evidence', () => {
  const history = states.historyOf({ node: 7, layer: 'members', path: 'followers_[4].next' });
  const entries = history.map(({ event, status, json }) => `${event.index}: ${json || status}`);
  assertEqual(entries, ['1: 2', '2: 1', '4: lost', '5: 1', '6: unknown']);

  const areSet = history.slice(0, 2).map((version) => states.isSetBy(version, 'members'));
  assertEqual(areSet, [false, true]);
});

check('values that differ only beyond 53 bits are different', () => {
  const [before, after] = ['{"id":9007199254740992}', '{"id":9007199254740993}'];
  assertEqual(changesBetween(rootOf(before, 'view'), rootOf(after, 'view')).length, 1);
});

check('a log in a view counts from its first index, and a key may contain a dot', () => {
  const view = rootOf('{"first":5,"log":["a","b"],"values":{"x":1,"x.y":2}}', 'view');
  assertEqual([valueAt(view, 'log[6]'), valueAt(view, 'values.x.y')], ['"b"', '2']);
});

check('binary data in a text becomes its size', () => {
  const text = JSON.stringify({ x: '\0\0\0a\0\0\0', y: '\0y' });
  assertEqual(withoutBinary(text), '{"x":"‹7 bytes›","y":"\\u0000y"}');
});

finishReport();
