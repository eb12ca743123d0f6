// Tests how the page words, names and simplifies things.

/** @import {TraceHead} from '../page/run/trace.js' */
import { Simplifier } from '../page/run/simplify.js';
import { readTrace } from '../page/run/trace.js';
import { withTags } from '../page/text/prose.js';
import { detailedSummary, fullText, shortSummary } from '../page/text/summaries.js';
import { plainWords } from '../page/topics/vocabulary.js';
import { displayWith } from './support/displays.js';
import { assertEqual, assertThrows, check, finishReport, started } from './support/report.js';

await started();
const display = displayWith({ topic: 'election' }, { 2: 'server', 4: 'server' });
const { names } = display;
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

check('short labels tell similar messages apart', () => {
  const [one, other] = [2, 3].map((commit) => {
    return { name: 'Append', content: JSON.stringify({ term: 1, prev_log_index: 400, commit }) };
  });
  assertEqual(shortSummary(one, names), 'Append: term 1…');
  assertEqual(shortSummary(one, names, [one, other]), 'Append: term 1, commit 2…');
});

check('a nested field is not mistaken for the outer one of the same name', () => {
  const payload = { name: 'Append', content: '{"term":3,"entries":[{"term":1,"size":2}]}' };
  assertEqual(detailedSummary(payload, names), 'Append: term 3, entries.term 1, size 2');
});

check('a random id is exact in the full text, and absent from a summary', () => {
  const payload = { name: 'Write', content: '{"actor":4565693514163747263,"leader_commit":3}' };
  assertEqual(fullText(payload), 'Write {actor: 4565693514163747263, leader_commit: 3}');
  assertEqual(detailedSummary(payload, names), 'Write: leader_commit 3');
});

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

check('only ids become tags', () => {
  const prose = 'Nodes 2 and 4, server 2, term 2, client 4';
  assertEqual(withTags(prose, names), 'S2 and S4, server S2, term 2, client 4');
});

check('a message with our name but other fields gets no plain words', () => {
  const ours = { name: 'VoteReply', content: { term: 2, granted: true } };
  const hers = { name: 'VoteReply', content: { term: 2, yes: true } };
  assertEqual(plainWords(ours, display), 'you have my vote in term 2');
  assertEqual(plainWords(hers, display), undefined);
});

finishReport();
