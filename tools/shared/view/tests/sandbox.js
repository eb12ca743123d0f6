// Plays the sandbox of ./lab play 4b with the page's own controls. We advance the game's clock
// ourselves, so nothing depends on the speed of the machine.

/** @import {LivePage} from '../page/game/live/live_page.js' */
import {
  assert,
  assertEqual,
  assertIncludes,
  check,
  finishReport,
  started,
} from './support/report.js';
import { assertNothingHidden, click, find, openFrame, textsOf } from './support/user.js';

const phoneWidth = 390;

/**
 * A file can't script a page from another origin, so we run a copy. The server accepts its moves
 * because the browser doesn't say where a request comes from if web security is off and the host
 * has a name other than localhost.
 * @param {string} serverAddress
 */
async function openCopyOfPage(serverAddress) {
  const address = serverAddress.replace('127.0.0.1', 'game.test');
  const prelude = `<script>
    const originalFetch = fetch;
    fetch = (target, options) => originalFetch('${address}' + target.slice(target.indexOf('?')), options);
    history.replaceState = requestAnimationFrame = () => 0;
  </script>`;

  const html = await (await fetch(address)).text();
  return openFrame({
    width: phoneWidth,
    height: 760,
    srcdoc: html.replace('<head>', `<head>${prelude}`),
  });
}

const [serverAddress] = await started();
const { inner } = await openCopyOfPage(serverAddress);
/** @type {LivePage} */
const page = await started(inner);
const { scene } = page.view.stage;
const cards = scene.cards.map(({ box }) => box);
const controls = page.controls.box;

/** @param {number} node */
const viewOf = (node) => JSON.parse(page.match.hostOf(node).view);
const leaders = () => [...cards.keys()].filter((node) => viewOf(node).role === 'leader');

/** @param {number} node */
function commandsOf(node) {
  /** @type {{command: string}[]} */
  const log = viewOf(node).log;
  return log.map(({ command }) => command).filter(Boolean);
}

/** Waits until the page has handled the server's response, if it is expecting one. */
async function settle() {
  await page.session.idle;
  await new Promise((resolve) => setTimeout(resolve));
}

/**
 * @param {string} text
 * @param {HTMLElement} box
 */
async function use(text, box) {
  click(text, box);
  await settle();
}

/** @param {() => boolean} isMet */
async function runUntil(isMet) {
  const deadline = page.now + 5000;
  while (!isMet() && page.isRunning && page.now < deadline) {
    await page.session.idle;
    await page.advance(50);
  }
}

check('the heading names the part and whose code runs', () => {
  assertEqual(inner.document.title, '4b Log replication, with our solution');
});

if (!page.isRunning) await use('Run', controls);
await runUntil(() => leaders().length > 0);
const [old] = leaders();

const follower = cards[(old + 1) % cards.length];
await use('propose', follower);
await runUntil(() => page.now > 2000);
check('a follower keeps saying that it has rejected a proposal', () => {
  assertIncludes(follower.textContent, 'not the leader');
});

for (const action of ['isolate', 'propose', 'propose', 'propose']) await use(action, cards[old]);
await runUntil(() => leaders().length === 2 && commandsOf(old).length === 3);
const piledUp = commandsOf(old);
const [successor] = leaders().filter((node) => node !== old);
check('an isolated leader piles up entries', () => {
  assertEqual([piledUp.length, commandsOf(successor)], [3, []]);
  assertEqual(textsOf('#task .done', inner.document).length, 1);
});

await use('propose', cards[successor]);
await runUntil(() => commandsOf(successor).length > 0);
await use('Heal', controls);
await runUntil(
  () => commandsOf(old).length === 1 && inner.document.querySelector('.conclusion') !== null,
);
check('they are overwritten after the network has healed', () => {
  assertEqual(commandsOf(old), commandsOf(successor));
  assertEqual(textsOf('.chip.bad', cards[old]), piledUp);
});
check('the page says that the task is done, and what came of it', () => {
  assertIncludes(find('.conclusion', inner.document).textContent, `overwrote "${piledUp[0]}"`);
});

await runUntil(() => page.match.position.flight.length > 0);
await page.advance(0);
const inFlightCount = page.match.position.flight.length;
const madeCount = page.match.turns.length;
find('.dart.clickable', scene.box).click();
await settle();
check('a click drops a message', () => {
  const { move, position } = page.match.turns[madeCount];
  assertEqual([move.verb, position.flight.length], ['lose', inFlightCount - 1]);
});

// A step takes two requests: one for the plan, and one to stop the game.
await use('Step', controls).then(settle);
const stoppedAt = page.now;
await use('Step', controls).then(settle);
check('a step advances the clock and stops it again', () => {
  assert(page.now > stoppedAt && !page.isRunning, `the clock is at ${page.now}`);
});

await use('Run', controls);
check('the page can follow every move of a plan that was made twice', () => {
  assertEqual(page.traffic.plan.turns.length, page.traffic.plan.times.length);
});

await use('Stop', controls);
check('nothing is hidden on a phone', () => {
  assertNothingHidden(scene);
  assert(inner.document.documentElement.scrollWidth <= phoneWidth, 'the page scrolls sideways');
});

const supplemented = textsOf('.card', scene.box);
page.traffic.plan.game.table.version = '';
await page.go(page.match.names);
check('replaying all moves gives the same cards as the supplements', () => {
  assertEqual(page.traffic.plan.game.table.is_supplement, false);
  assertEqual(textsOf('.card', scene.box), supplemented);
});

finishReport();
