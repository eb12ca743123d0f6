// Tests how the page words, names and simplifies things.

import { Simplifier } from '../page/run/simplify.js';
import { readTrace } from '../page/run/trace.js';
import { withTags } from '../page/text/prose.js';
import { detailedSummary, fullText, shortSummary } from '../page/text/summaries.js';
import { plainWords } from '../page/topics/vocabulary.js';
import { displayWith } from './support/displays.js';
import { assertEqual, check, finishReport, started } from './support/report.js';

await started();
const display = displayWith({ topic: 'election' }, { 2: 'server', 4: 'server' });
const { names } = display;
const largeId = 2 ** 32 - 1;

/**
 * Simplifies a run of one event that has these commands.
 * @param {string} violation
 * @param {string[]} commands
 */
function simplify(violation, commands) {
  const head = { nodes: [1, largeId, 4], violation };
  const event = { node: largeId, content: { leader: '0xffffffff', term: largeId, commands } };
  const trace = readTrace(
    [head, event, { events: 1 }].map((line) => JSON.stringify(line)).join('\n'),
  );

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
  const { head, event } = simplify('server 0xffffffff has "c 1 xx"', ['c 1 xx', 'c 2 x']);
  assertEqual([head.nodes, head.violation], [[1, 5, 4], 'server 5 has "c 1"']);
  assertEqual(
    [event.node, event.content],
    [5, { leader: 5, term: largeId, commands: ['c 1', 'c 2'] }],
  );
});

check('values keep their padding if the failure may depend on it', () => {
  const cases = [
    { violation: 'lost', other: 'c 1 x' },
    { violation: 'lost', other: 'c 1' },
    { violation: 'too many bytes', other: 'c 2' },
  ];
  for (const { violation, other } of cases) {
    assertEqual(simplify(violation, ['c 1 xx', other]).event.content.commands, ['c 1 xx', other]);
  }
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
