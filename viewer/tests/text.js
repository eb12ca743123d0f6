// Tests how the page words and names things.

/** @import {Vocabulary} from '../page/topics/topic.js' */
import { withTags } from '../page/text/prose.js';
import { detailedSummary, fullText, shortSummary } from '../page/text/summaries.js';
import { plainWords } from '../page/topics/vocabulary.js';
import { displayWith } from './support/displays.js';
import { assertEqual, check, finishReport, started } from './support/report.js';

await started();

/** @type {Vocabulary} */
const words = { Reply: ({ term, granted }) => `${granted ? 'yes' : 'no'} in term ${term}` };
const display = displayWith({ topic: { words } }, { 2: 'server', 4: 'server' });
const { names } = display;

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

check('a long list makes room for the fields after it', () => {
  const entry = { term: 1, command: 'x'.repeat(100) };
  const content = JSON.stringify({ term: 3, entries: [entry, entry], leader_commit: 8 });
  const summary = detailedSummary({ name: 'Append', content }, names);
  assertEqual(summary, 'Append: term 3, 2 entries, leader_commit 8');
});

check('a long value makes room for the fields after it', () => {
  const content = JSON.stringify({ command: 'x'.repeat(300), leader_commit: 8 });
  const summary = detailedSummary({ name: 'Append', content }, names);
  assertEqual(summary, `Append: "${'x'.repeat(30)}…, leader_commit 8`);
});

check('a random id is exact in the full text, and absent from a summary', () => {
  const payload = { name: 'Write', content: '{"actor":4565693514163747263,"leader_commit":3}' };
  assertEqual(fullText(payload), 'Write {actor: 4565693514163747263, leader_commit: 3}');
  assertEqual(detailedSummary(payload, names), 'Write: leader_commit 3');
});

check('only ids become tags', () => {
  const prose = 'Nodes 2 and 4, server 2, term 2, client 4';
  assertEqual(withTags(prose, names), 'S2 and S4, server S2, term 2, client 4');
});

check('a message with our name but other fields gets no plain words', () => {
  const ours = { name: 'Reply', content: { term: 2, granted: true } };
  const hers = { name: 'Reply', content: { term: 2, yes: true } };
  assertEqual(plainWords(ours, display), 'yes in term 2');
  assertEqual(plainWords(hers, display), undefined);
});

finishReport();
