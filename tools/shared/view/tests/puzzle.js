// Plays a puzzle with clicks and keys.

/** @import {PuzzlePage} from '../page/game/puzzle/puzzle_page.js' */
import { drawFields } from '../page/drawings/fields.js';
import { parseMoveName } from '../page/game/move_names.js';
import { viewIn } from '../page/game/story.js';
import { findAll } from '../page/util/dom.js';
import { range, unique } from '../page/util/lists.js';
import {
  assert,
  assertEqual,
  assertIncludes,
  check,
  finishReport,
  started,
} from './support/report.js';
import { assertNothingHidden, assertWellFormed, click, find, press } from './support/user.js';

/** What the cards must say after the win, for the puzzles whose point is on a card. */
const expectedCardTexts = new Map([
  ['A candidate that counts votes', /2 of 5 votes/],
  ['A call that runs twice', /executions of "call \d" ?2/],
]);

/** @type {PuzzlePage} */
const page = await started();
const { view } = page;
const { board, remark, display } = view;
const { scene } = view.stage;
const { title, story, task, solution = [] } = page.game.table;

/** @param {string} name */
const clickMove = (name) => find(`[data-move="${CSS.escape(name)}"]`).click();
const assertWon = () => assertIncludes(remark.textContent, 'You have won');

/**
 * Changes the address, without waiting for the browser to announce it.
 * @param {string} hash
 */
function visit(hash) {
  history.replaceState(null, '', hash);
  dispatchEvent(new HashChangeEvent('hashchange'));
}

check('the cards and the diagram name the nodes as the story does', () => {
  const names = scene.parties.map(({ name }) => name);
  assertEqual(
    view.diagram.pane.layout.columns.map(({ name }) => name),
    names,
  );

  for (const id of page.game.nodes) {
    assertIncludes((story + task).toLowerCase(), display.names.noun(id));
  }
});

check('a move is announced, and the focus stays with its node', () => {
  const [button] = findAll(board, '.tray .move:enabled').slice(-1);
  const name = button.closest('.tray')?.ariaLabel;
  button.focus();
  button.click();

  assertIncludes(button.ariaLabel, `${name}: `);
  assertEqual(document.activeElement?.ariaLabel, name);
  assertIncludes(find('#status').textContent, 'Move 1: ');
});

check('nothing is hidden on the way to the win, and a click on a message delivers it', () => {
  for (const [count, next] of solution.entries()) {
    page.go(solution.slice(0, count));
    view.fit();
    assertNothingHidden(scene);
    if (!next.startsWith('deliver')) continue;

    find('.dart.clickable').click();
    assertEqual(page.match.turns.at(count)?.move.verb, 'deliver');
  }
});

page.go([]);
check('the diagram is one click away', () => {
  click('space-time diagram');
  assert(view.diagram.pane.scroller.clientWidth > 0, 'it is hidden');
});

check('the shortest solution wins', () => {
  // A crash within a handler takes two clicks: one for the move, and one to change its ending.
  for (const name of solution) unique([parseMoveName(name).base, name]).forEach(clickMove);
  view.diagram.pane.paintNow();
  assertWon();
});

check('the win leaves the cards on the screen', () => {
  assert(scene.box.getBoundingClientRect().top > -1, 'they have scrolled away');
});

check('it links to its lesson and to a rule', () => {
  find('h1 a');
  find('a', remark);
});

check('the address holds the moves', () => {
  assertEqual(decodeURIComponent(location.hash), `#moves/${solution.join('/')}`);
});

if (display.part.fields.members) {
  check('the cards disagree about the members at some point', () => {
    const { nodes } = page.game;
    const opinionCounts = page.match.turns.map(({ position }) => {
      const subjects = nodes.map((id, node) => ({
        id,
        name: '',
        view: viewIn(page.match, position, node),
      }));
      const members = drawFields(subjects, nodes, display).find(
        (field) => field.title === 'members',
      );
      return unique(members?.rows.map(({ words }) => words) ?? []).length;
    });
    assert(Math.max(...opinionCounts) > 1, 'they always agree');
  });
}

if (display.part.topic.cards) {
  check('the cards are those of the topic', () => {
    const text = scene.cards.map(({ box }) => box.textContent).join(' ');
    assertWellFormed(text);
    assert(expectedCardTexts.get(title)?.test(text) ?? true, `they say ${text}`);

    // The topic of 2d has no cards for mutual exclusion.
    assert(scene.box.querySelector('.chip') || text.includes('inside'), `they say ${text}`);
  });
}

check('an event opens in place of the cards', () => {
  for (const event of view.diagram.pane.run.events) view.diagram.inspect(event);
  assert(board.hidden, 'the cards are still there');
  press('Escape');
  assert(!board.hidden, 'the cards have not come back');
});

if (page.correctGame) {
  check('the correct protocol differs', () => {
    page.compare();
    assertEqual(page.verdict, '');
    find('.said .drawn, .said p', remark);
  });

  check('the address says which protocol is selected', () => {
    const addressOfCorrect = location.hash;
    page.backToPuzzle();
    const addressOfBuggy = location.hash;

    visit(addressOfCorrect);
    assert(page.game === page.correctGame, `${addressOfCorrect} shows the buggy protocol`);
    visit(addressOfBuggy);
    assertWon();
  });
}

// The remaining checks make many moves, and none depends on the layout.
document.body.style.display = 'none';

check('u takes moves back, and hints lead to the win', () => {
  for (const _ of solution) press('u');
  assertEqual(page.match.names, []);

  for (let clicks = 0; clicks < 2 * solution.length && !page.verdict; clicks += 1) {
    if (!board.querySelector('.hinted')) press('h');

    // A hint survives a click that makes no move.
    const promisesCrash = remark.textContent.includes('and then let the node crash');
    board.click();
    find('.hinted').click();
    if (promisesCrash) find('.ways .hinted');
  }
  assertWon();
});

check('every button that a player can reach has its row', () => {
  // Park and Miller's generator, so that every run plays the same games.
  let random = 1;

  for (const _ of range(5)) {
    page.go([]);
    for (let moves = 0; moves < 20 && !page.verdict; moves += 1) {
      const buttons = findAll(board, '.move:enabled');
      random = (random * 48271) % 2147483647;
      buttons.at(random % buttons.length)?.click();
      assert(!remark.querySelector('.said'), remark.textContent);
    }
  }
});

finishReport();
