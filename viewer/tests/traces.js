// Tests how the page reads a trace, simplifies it, and finds its failure.

/** @import {TraceHead} from '../page/run/trace.js' */
import { startOfStall } from '../page/run/failure.js';
import { Simplifier } from '../page/run/simplify.js';
import { readTrace } from '../page/run/trace.js';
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

check('a stall begins with the call that gets no result, if nothing has changed since', () => {
  const { head, events } = readTrace(
    jsonLines(
      { nodes: [7], kind: 'progress', violation_nodes: [7] },
      { kind: 'start', node: 7, state: { applied: 0 } },
      { kind: 'deliver', node: 7, state: { applied: 1 } },
      { kind: 'call', node: 1, peer: 7 },
      { kind: 'input', node: 7, cause: 3, state: { applied: 1 } },
      { events: 4 },
    ),
  );
  const [, , call, input] = events;

  const start = startOfStall(head, events, [{ call, result: null, outcome: 'open' }]);
  assertEqual(start?.index, input.index);
});

finishReport();
