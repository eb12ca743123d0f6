// Checks the text alternatives and boxes of each kind of drawing. Appended to report.js.

document.getElementById('toggle').click();
const draw = (how, ...views) => {
  declare({fields: {x: how}});
  return drawFields(views.map((view, k) => ({id: k + 1, name: '', view: parseJson(JSON.stringify(view))})), [1, 2, 3])[0];
};
const log = {as: 'log', term: 'term', first: 'first', committed: 'commit'};

for (const [how, view, words] of [
  [log, {first: 2, x: [{term: 1}, {term: 3}], status: {commit: 2}}, 'index 1, compacted; index 2, term 1, committed; index 3, term 3'],
  [{...log, base: 0}, {first: 0, x: 2, commit: 1}, 'index 0, committed; index 1'],
  [{...log, index: 'slot'}, {x: [{slot: 3, term: 2}]}, 'index 3, term 2'],
  [log, {x: 'no log'}, undefined],
  [{as: 'members', majority: true}, {x: [1, 2, 3, 4]}, '1, 2, 3, 4 majority: 3 of 4'],
  [{as: 'members', status: 'is'}, {x: {2: {is: 'suspect'}}}, '2 suspect'],
  [{as: 'members', encoded_in: 'log'}, {log: [{command: '!\x02\0\0\0\x01\0\0\0\x03\0\0\0'}, {command: 'a command'}]}, '1, 3'],
  [{as: 'ring', size: 8}, {x: [[2], [5, 7]]}, '2, 5, 7'],
  [{as: 'queue'}, {x: ['a', 'b']}, '2 queued, a, b'],
  [{as: 'vector'}, {x: {2: 5}}, '0 from 1, 5 from 2, 0 from 3'],
]) check(`${JSON.stringify(view)} as ${how.as}`, () => differs(draw(how, view)?.rows[0].words, words));

check('long logs stay aligned, and keep their first conflict', () => {
  const terms = (length, change) => ({x: Array.from({length}, (unused, k) => ({term: k + 1 < change ? 1 : 2}))});
  const table = document.getElementById('panel').appendChild(fieldTable(draw(log, terms(500, 40), terms(90, 99))));
  const [one, other] = [...table.querySelectorAll('[title^="index 40,"]')].map(box => Math.round(box.getBoundingClientRect().left));
  return differs(one > 0, true) || differs(one, other);
});
check('short labels tell similar messages apart', () => {
  const labels = ['Append {term: 1, prev_log_index: 400, commit: 2}', 'Append {term: 1, prev_log_index: 400, commit: 3}'];
  return differs(shortLabel(labels[0]), 'Append: term 1…') || differs(shortLabel(labels[0], labels), 'Append: term 1, commit 2…');
});
check('terms 1 and 9 have different colors', () => {
  const boxes = draw(log, {x: [{term: 1}, {term: 9}]}).rows[0].picture.children;
  return differs(new Set([...boxes].map(box => box.style.getPropertyValue('--hue'))).size, 2);
});
check('a long log keeps the index and the value that a violation cites', () => {
  cite('index 24 should have "c7"');
  const {words} = draw({...log, text: 'text'}, {x: Array.from({length: 99}, (unused, k) => ({term: 1, text: 'c' + (k + 1)}))}).rows[0];
  return ['index 7,', 'index 24,'].find(text => !words.includes(text));
});
check('different commands get different labels', () => {
  const texts = ['command 3 xxxxxxx', 'command 9 xxx', 'command 9', 'xxxxxxx12', 'a long text', 'a long test'];
  return differs(String(texts.map(boxLabel)), 'c3,c9,co…2,x12,a lo…,a …2');
});
check('a failed run gets simple ids and values, unless it may depend on the padding', () => {
  declare({topic: 'replication'});
  const simple = (violation, other) => {
    const text = [{nodes: [1, 2 ** 32 - 1, 4], violation}, {node: 2 ** 32 - 1, content: {leader: '0xffffffff', term: 2 ** 32 - 1, commands: ['c 1 xx', other]}}];
    return simplified({exports: {jsonl: {text: text.map(line => JSON.stringify(line)).join('\n')}}, words: [], labels: []}).events;
  };
  return differs(simple('server 0xffffffff has "c 1 xx"', 'c 2 x'),
    '{"nodes":[1,5,4],"violation":"server 5 has \\"c 1\\""}\n{"node":5,"content":{"leader":5,"term":4294967295,"commands":["c 1","c 2"]}}') ||
    differs([['lost', 'c 1 x'], ['lost', 'c 1'], ['too many bytes', 'c 2']].every(each => simple(...each).includes('c 1 xx')), true);
});
check('only ids become tags', () => {
  declare({names: {'*': 'server'}});
  nameNodes([[2], [4]]);
  tagNodes([2, 4]);
  return differs(withTags('Nodes 2 and 4, server 2, term 2, client 4'), 'S2 and S4, server S2, term 2, client 4');
});
check('a message with our name but other fields gets no plain words', () => {
  declare({topic: 'election'});
  return differs(plainWords('VoteReply {term: 2, granted: true}'), 'you have my vote in term 2') || differs(plainWords('VoteReply {term: 2, yes: true}'), undefined);
});
finishReport();
