// Plays a puzzle with clicks and keys. The checks share the page, and follow one player's session:
// she wins, inspects the result, tries the correct protocol, and starts over.

/** @import {Position} from '../page/game/game.js' */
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
import {
  assertExists,
  assertNothingHidden,
  assertWellFormed,
  click,
  find,
  press,
} from './support/user.js';

const randomGames = { count: 5, maxMoves: 20 };

/** @type {PuzzlePage} */
const page = await started();
const { view } = page;
const { board, remark, display } = view;
const { scene } = view.stage;
const { story, task, solution = [] } = page.game.table;

/** @param {string} name */
const clickMove = (name) => find(`[data-move="${CSS.escape(name)}"]`).click();
const assertWon = () => assertIncludes(remark.textContent, 'You have won');

/**
 * Returns the different lists of members that the cards show in a position.
 * @param {Position} position
 */
function memberListsIn(position) {
  const { nodes } = page.game;
  const subjects = nodes.map((id, node) => ({
    id,
    name: '',
    view: viewIn(page.match, position, node),
  }));

  const members = drawFields(subjects, nodes, display).find((field) => field.title === 'members');
  return unique(members?.rows.map(({ words }) => words) ?? []);
}

/** Returns Park and Miller's generator with a fixed seed, so that the games are repeatable. */
function seededRandom() {
  const multiplier = 48271;
  const modulus = 2 ** 31 - 1;

  let state = 1;
  return () => {
    state = (state * multiplier) % modulus;
    return state;
  };
}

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

check('nothing is hidden on the way to the win', () => {
  for (const count of range(solution.length)) {
    page.go(solution.slice(0, count));
    view.fit();
    assertNothingHidden(scene);
  }
});

check('a click on a message delivers it', () => {
  const count = solution.findIndex((name) => name.startsWith('deliver'));
  page.go(solution.slice(0, count));
  view.fit();

  find('.dart.clickable').click();
  assertEqual(page.match.turns.at(count)?.move.verb, 'deliver');
});

page.go([]);
check('the diagram is one click away', () => {
  click('space-time diagram');
  assert(view.diagram.pane.scroller.clientWidth > 0, 'it is hidden');
});

check('the shortest solution wins', () => {
  // A crash within a handler takes two clicks: one for the move, and one to change its ending.
  for (const name of solution) {
    const { base } = parseMoveName(name);
    clickMove(base);
    if (name !== base) clickMove(name);
  }

  view.diagram.pane.paintNow();
  assertWon();
});

check('the win leaves the cards on the screen', () => {
  assert(scene.box.getBoundingClientRect().top > -1, 'they have scrolled away');
});

check('it links to its lesson and to a rule', () => {
  assertExists('h1 a');
  assertExists('a', remark);
});

check('the address holds the moves', () => {
  assertEqual(decodeURIComponent(location.hash), `#moves/${solution.join('/')}`);
});

if (display.part.fields.members) {
  check('the cards disagree about the members at some point', () => {
    const disagree = page.match.turns.some(({ position }) => memberListsIn(position).length > 1);
    assert(disagree, 'they always agree');
  });
}

if (display.part.topic.cards) {
  check('the cards are those of the topic', () => {
    const text = scene.cards.map(({ box }) => box.textContent).join(' ');
    assertWellFormed(text);

    // A topic returns null for a protocol that it has no cards for, and must not just stumble.
    const moments = page.match.moment(display).ofEachNode();
    const hasNoCards = moments.every((at) => display.part.topic.cards?.node(at) === null);
    assert(hasNoCards || scene.box.querySelector('.chip'), `they say ${text}`);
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
    assertExists('.said .drawn, .said p', remark);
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

  check('the address of the correct protocol keeps the winning moves', () => {
    page.compare();
    const addressOfCorrect = location.hash;
    const comparison = remark.textContent;

    visit('#moves/');
    visit(addressOfCorrect);
    assertEqual(remark.textContent, comparison);
    page.backToPuzzle();
    assertWon();
  });
}

// The remaining checks make many moves, and none depends on the layout.
document.body.style.display = 'none';

check('the key u takes moves back', () => {
  for (const _ of solution) press('u');
  assertEqual(page.match.names, []);
});

check('hints lead to the win', () => {
  const maxClicks = 2 * solution.length; // a move with a crash takes two

  for (let clicks = 0; clicks < maxClicks && !page.verdict; clicks += 1) {
    if (!board.querySelector('.hinted')) press('h');

    // A hint survives a click that makes no move.
    const promisesCrash = remark.textContent.includes('and then let the node crash');
    board.click();
    find('.hinted').click();
    if (promisesCrash) assertExists('.ways .hinted');
  }
  assertWon();
});

check('no button that a player can reach leads to an impossible move', () => {
  const random = seededRandom();

  for (const _ of range(randomGames.count)) {
    page.go([]);
    for (let moves = 0; moves < randomGames.maxMoves && !page.verdict; moves += 1) {
      const buttons = findAll(board, '.move:enabled');
      buttons.at(random() % buttons.length)?.click();
      assert(!remark.querySelector('.said'), remark.textContent);
    }
  }
});

finishReport();
