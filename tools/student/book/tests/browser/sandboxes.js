// The browser's half of check-sandboxes, which lists the lessons to check at the end of our
// address: #PAGE,PAGE...

/** @import {PageWindow} from './frame.js' */
import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { audit } from './audit.js';
import { nextAnimationFrame, openPage, windowOf } from './frame.js';
import { Player } from './player.js';
import { check, expect, submitProblems } from './problems.js';
import { games } from './tasks.js';
import { Visitor } from './visitor.js';

const frontPage = 'index.html';
const votingRule = 'Voters reject';

/**
 * Opens a page and scrolls to its sandbox, which must not load any earlier.
 * @param {string} page
 */
async function visit(page) {
  await openPage('icon.svg'); // a sandbox saves its game when we leave it
  sessionStorage.clear();
  return scrollToSandbox(await openPage(page));
}

/** @param {PageWindow} window */
async function scrollToSandbox(window) {
  /** @type {HTMLIFrameElement} */
  const frame = find('iframe.sandbox', window.document);

  // An observer reports its first result after one frame.
  await nextAnimationFrame(window);
  await nextAnimationFrame(window);
  if (frame.src) throw new Error('the sandbox loads before it is in view');

  await new Promise((resolve) => {
    frame.addEventListener('load', resolve, { once: true });
    frame.scrollIntoView();
  });
  return Visitor.of(windowOf(frame));
}

/** @param {Visitor} visitor */
async function checkAppearance({ window }) {
  const { scrollWidth, clientWidth } = window.document.documentElement;
  expect(scrollWidth <= clientWidth, 'it scrolls sideways');
  await audit(window);
}

/** @param {Visitor} visitor */
async function checkStoppedGame(visitor) {
  await visitor.page.go([]);
  await visitor.click('Step');
  expect(visitor.page.match.turns.length > 0 || visitor.page.now > 0, 'a step does nothing');
  await checkAppearance(visitor);
}

/** @param {Visitor} visitor */
async function overwriteEntriesOfIsolatedLeader(visitor) {
  const { cards } = visitor;
  await visitor.takeOverClock();
  await visitor.runUntil('a leader', () => visitor.leaders.length === 1);

  const [old] = visitor.leaders;
  await visitor.click('isolate', cards[old]);
  await visitor.click('propose', cards[old]);
  await visitor.runUntil('a second leader', () => visitor.leaders.length === 2);

  const [successor] = visitor.leaders.filter((node) => node !== old);
  await proposeAndCommit(visitor, successor);
  await visitor.click('Heal');
  await visitor.runUntil('the task is done', () => visitor.textOf('.conclusion') !== '');
  expect(visitor.textOf('.conclusion').includes('overwrote'), 'no entry was overwritten');
  expect(visitor.isOnScreen('.verdict.good'), '"Done" is out of view');
}

/**
 * Follows a rule's link out of the lesson, and returns to a new copy of the lesson.
 * @param {Visitor} visitor
 */
async function leaveAndComeBack(visitor) {
  await visitor.takeOverClock();
  await visitor.click(votingRule);
  await visitor.runUntil('a leader', () => visitor.leaders.length === 1);
  await visitor.click('isolate', visitor.cards[0]);
  await visitor.runUntil('more moves', () => visitor.page.now > 500);
  const { names } = visitor.page.match;

  /** @type {HTMLAnchorElement} */
  const link = find('.rules a', visitor.window.document);
  await openPage(link.href.split('/course/')[1]);
  const returned = await scrollToSandbox(await openPage(frontPage));

  expect(returned.page.match.names.join() === names.join(), 'the moves are lost');
  expect(returned.textOf('.challenge') !== '', 'the rule is back on');
}

/** @param {Visitor} visitor */
async function openAsFullPage({ window }) {
  const link = find('footer a', window.document);
  for (const scheme of ['dark', 'light']) {
    /** @type {HTMLElement} */ (window.frameElement).style.colorScheme = scheme;
    await nextAnimationFrame(window);
    await nextAnimationFrame(window);

    link.dispatchEvent(new Event('pointerdown'));
    expect(`${link.getAttribute('href')}`.includes(`scheme=${scheme}`), `it forgets ${scheme}`);
  }
}

/**
 * @param {Visitor} visitor
 * @param {string} part
 */
async function playGames(visitor, part) {
  for (const [name, play] of Object.entries(games[part])) {
    await visitor.page.go([]);
    await check(`${part}, ${name}`, () => play(new Player(visitor)));
  }
}

/**
 * Every switch's "Show me" has to end with a verdict.
 * @param {Visitor} visitor
 */
async function followShowMe(visitor) {
  const addresses = [];
  for (const input of findAll('.rules input', visitor.window.document)) {
    input.click();
    await visitor.settle();
    addresses.push(find('.challenge a:last-child', visitor.window.document).getAttribute('href'));
  }

  for (const address of addresses) {
    await openPage('icon.svg'); // a new fragment alone would load nothing
    const shown = await Visitor.of(await openPage(`${address}`.split('/course/')[1]));
    expect(shown.textOf('.verdict.bad') !== '', `${address} ends without a verdict`);
  }
}

/**
 * Follows the challenge of the switch, and then switches the rule back on.
 * @param {Visitor} visitor
 */
async function breakRaftAndRepairIt(visitor) {
  const { cards, page } = visitor;
  await visitor.takeOverClock();
  await visitor.click(votingRule);
  await visitor.runUntil('a leader', () => visitor.leaders.length === 1);

  const [leader] = visitor.leaders;
  await visitor.click('isolate', cards[(leader + 1) % cards.length]);
  await proposeAndCommit(visitor, leader);
  await visitor.runUntil('time for an election', () => page.now > 1000);
  await visitor.click('Heal');
  await visitor.runUntil('a violation', () => page.isOver);

  const verdict = visitor.textOf('.verdict.bad');
  expect(verdict.includes('committed'), `the verdict is "${verdict}"`);
  expect(visitor.isOnScreen('.verdict.bad'), 'the verdict is out of view');
  const link = visitor.window.location.href;

  await visitor.click(votingRule);
  expect(!page.isOver, 'the violation remains after the rule is back on');
  expect(visitor.textOf('.said').includes('Under these rules'), 'the change is not explained');

  const recipient = await Visitor.of(await openPage(link.split('/course/')[1]));
  expect(recipient.textOf('.verdict.bad') === verdict, 'a link does not carry the moves');
  await checkAppearance(recipient);
}

/**
 * @param {Visitor} visitor
 * @param {number} leader
 */
async function proposeAndCommit(visitor, leader) {
  await visitor.click('propose', visitor.cards[leader]);
  await visitor.runUntil('a committed command', () => {
    const { log, commit_index: commitIndex } = visitor.viewOf(leader);
    return log.slice(0, commitIndex).some(({ command }) => command !== '');
  });
}

for (const lesson of location.hash.slice(1).split(',').filter(Boolean)) {
  await check(lesson, async () => {
    const visitor = await visit(lesson);
    await checkStoppedGame(visitor);
    await playGames(visitor, visitor.page.view.display.part.id);
    await followShowMe(visitor);
  });
}
await check('overwriting entries', async () => {
  await overwriteEntriesOfIsolatedLeader(await visit(frontPage));
});
await check('switching a rule off', async () => breakRaftAndRepairIt(await visit(frontPage)));
await check('leaving the lesson', async () => leaveAndComeBack(await visit(frontPage)));
await check('the full page', async () => openAsFullPage(await visit(frontPage)));
await submitProblems();
