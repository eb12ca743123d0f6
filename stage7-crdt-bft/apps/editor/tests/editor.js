// Three users edit a text at the same time. `./lab test editor` runs this script in a browser
// (visit_editor.cc). The steps tell one story, so each starts from the text that the last one left.

import { expect, finish, step, waitUntil } from '../../../../runtime/http/tests/steps.js';
import { typeConcurrently, User } from './user.js';

const ann = new User('Ann', 0);
const bob = new User('Bob', 1);
const cem = new User('Cem', 2);
const users = [ann, bob, cem];

function haveConverged() {
  return ann.text === bob.text && bob.text === cem.text;
}

/** @param {string} phrase */
function waitUntilAllSee(phrase) {
  return waitUntil(() => haveConverged() && ann.text.includes(phrase));
}

/** @param {string[]} phrases */
function expectIntact(phrases) {
  for (const phrase of phrases) {
    expect(ann.text.includes(phrase), `"${phrase}" is not intact in "${ann.text}"`);
  }
}

await step('each page reaches its server', async () => {
  await waitUntil(() => users.every((user) => user.isConnected));
});

await step('all users see what each of them types at the same time and place', async () => {
  const greetings = ['Hello from Ann. ', 'Hello from Bob. ', 'Grüße von Cem. '];
  await typeConcurrently([ann, greetings[0]], [bob, greetings[1]], [cem, greetings[2]]);

  await waitUntil(() => haveConverged() && ann.text.length === greetings.join('').length);
  expectIntact(greetings);
});

await step('a server that is cut off continues alone, and says what it has not sent', async () => {
  const status = ann.find('#status');
  ann.find('#cut').click();
  await waitUntil(() => status.textContent.startsWith('cut off'));

  await typeConcurrently([ann, 'I am alone 🙂'], [bob, 'We are two'], [cem, 'שלום']);
  await waitUntil(() => bob.text === cem.text && bob.text.includes('שלום'));
  expect(!bob.text.includes('alone') && !ann.text.includes('two'), 'changes have passed the cut');

  await waitUntil(() => /unsent changes: .*Bob.*Cem/.test(status.textContent));
  await waitUntil(() => ann.read('#marks .unsent').join('') === 'I am alone 🙂');
});

await step('the texts converge once the server is reconnected', async () => {
  ann.find('#cut').click();
  await waitUntil(haveConverged);

  expectIntact([
    'Hello from Ann. I am alone 🙂',
    'Hello from Bob. We are two',
    'Grüße von Cem. שלום',
  ]);
});

await step('every user sees the cursors of the others', async () => {
  await waitUntil(() => users.every((user) => user.read('#marks .cursor').length === 2));
});

await step('a click on a merge explains it', async () => {
  ann.find('#merges button').click();
  await waitUntil(() => /same place|different places/.test(ann.find('#merge').textContent));
});

await step('the history shows every state', async () => {
  const paper = bob.find('#marks');
  const zeroWidthSpace = '\u200b'; // always ends the paper

  bob.slideHistoryTo('first');
  await waitUntil(() => paper.textContent === zeroWidthSpace);

  bob.slideHistoryTo('latest');
  await waitUntil(() => paper.textContent === bob.text + zeroWidthSpace);
});

await step('undo and redo change only what their user has typed', async () => {
  ann.moveCursorAfter('two');
  await typeConcurrently([ann, 'abc']);
  await waitUntilAllSee('twoabc');

  bob.moveCursorAfter('twoabc');
  bob.replaceSelection('X');
  await waitUntilAllSee('twoabcX');

  ann.undo({ times: 3 });
  await waitUntilAllSee('twoX');

  ann.redo({ times: 3 });
  await waitUntilAllSee('twoabcX');

  ann.undo({ times: 3 });
  await waitUntilAllSee('twoX');

  bob.undo({ times: 1 });
  await waitUntil(() => haveConverged() && !ann.text.includes('X'));
});

await step('erased characters disappear everywhere', async () => {
  // The undo has left Bob's cursor after his own words.
  bob.pressBackspace({ times: 'We are two'.length });

  await waitUntil(() => haveConverged() && !ann.text.includes('We'));
  expectIntact(['I am alone 🙂']);
});

await finish();
