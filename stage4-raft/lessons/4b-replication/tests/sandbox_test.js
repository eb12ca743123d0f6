// Plays the sandbox of ./lab play 4b with the page's own controls. We advance the game's clock
// ourselves, so nothing depends on the speed of the machine. The checks follow a single game,
// which does the sandbox's task and then tries the remaining controls.

/** @import {LivePage} from '../../../../viewer/page/game/live/live_page.js' */
import {
  assert,
  assertEqual,
  assertIncludes,
  check,
  finishReport,
  started,
} from '../../../../viewer/tests/support/report.js';
import {
  assertNothingHidden,
  click,
  find,
  openFrame,
  textsOf,
} from '../../../../viewer/tests/support/user.js';

const phone = { width: 390, height: 760 };

// These are in the game's milliseconds. A wait is long enough for several elections.
const frameMs = 50;
const maxWaitMs = 5000;
const longAfterRejectionMs = 2000;

/**
 * A file can't script a page from another origin, so we run a copy. The server accepts its moves
 * because the browser doesn't say where a request comes from if web security is off and the host
 * has a name other than localhost.
 * @param {string} serverAddress
 */
async function openCopyOfPage(serverAddress) {
  const address = serverAddress.replace('127.0.0.1', 'game.test');

  // The copy sends its requests to the server, and neither animates nor changes its address.
  const prelude = `<script>
    const originalFetch = fetch;
    fetch = (target, options) => originalFetch('${address}' + target.slice(target.indexOf('?')), options);
    history.replaceState = requestAnimationFrame = () => 0;
  </script>`;

  const html = await (await fetch(address)).text();
  return openFrame({ ...phone, srcdoc: html.replace('<head>', `<head>${prelude}`) });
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

  // The page reacts in promise callbacks, all of which run before the next task.
  await new Promise((resolve) => setTimeout(resolve));
}

/**
 * @param {string} text
 * @param {HTMLElement} box
 */
async function clickAndSettle(text, box) {
  click(text, box);
  await settle();
}

/**
 * Advances the clock until the condition holds. If it never does, the next check fails.
 * @param {() => boolean} isMet
 */
async function runUntil(isMet) {
  const deadline = page.now + maxWaitMs;
  while (!isMet() && page.isRunning && page.now < deadline) {
    await page.session.idle;
    await page.advance(frameMs);
  }
}

check('the heading names the part and whose code runs', () => {
  assertEqual(inner.document.title, '4b Log replication, with our solution');
});

if (!page.isRunning) await clickAndSettle('Run', controls);
await runUntil(() => leaders().length > 0);
const [oldLeader] = leaders();

const follower = cards[(oldLeader + 1) % cards.length];
await clickAndSettle('propose', follower);
await runUntil(() => page.now > longAfterRejectionMs);
check('a follower keeps saying that it has rejected a proposal', () => {
  assertIncludes(follower.textContent, 'not the leader');
});

for (const action of ['isolate', 'propose', 'propose', 'propose'])
  await clickAndSettle(action, cards[oldLeader]);
await runUntil(() => leaders().length === 2 && commandsOf(oldLeader).length === 3);
const piledUp = commandsOf(oldLeader);
const [successor] = leaders().filter((node) => node !== oldLeader);
check('an isolated leader piles up entries', () => {
  assertEqual([piledUp.length, commandsOf(successor)], [3, []]);
  assertEqual(textsOf('#task .done', inner.document).length, 1);
});

await clickAndSettle('propose', cards[successor]);
await runUntil(() => textsOf('#task .done', inner.document).length === 2);
await clickAndSettle('Heal', controls);
await runUntil(
  () => commandsOf(oldLeader).length === 1 && inner.document.querySelector('.conclusion') !== null,
);
check('they are overwritten after the network has healed', () => {
  assertEqual(commandsOf(oldLeader), commandsOf(successor));
  assertEqual(textsOf('.chip.bad', cards[oldLeader]), piledUp);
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
await clickAndSettle('Step', controls);
await settle();
const stoppedAt = page.now;
await clickAndSettle('Step', controls);
await settle();
check('a step advances the clock and stops it again', () => {
  assert(page.now > stoppedAt && !page.isRunning, `the clock is at ${page.now}`);
});

await clickAndSettle('Run', controls);
check('the page can follow every move of a plan that was made twice', () => {
  assertEqual(page.traffic.plan.turns.length, page.traffic.plan.times.length);
});

await clickAndSettle('Stop', controls);
check('nothing is hidden on a phone', () => {
  assertNothingHidden(scene);
  assert(inner.document.documentElement.scrollWidth <= phone.width, 'the page scrolls sideways');
});

const supplemented = textsOf('.card', scene.box);

// If the page forgets its version, the server has to send the whole table.
page.traffic.plan.game.table.version = '';
await page.go(page.match.names);
check('replaying all moves gives the same cards as the supplements', () => {
  assertEqual(page.traffic.plan.game.table.is_supplement, false);
  assertEqual(textsOf('.card', scene.box), supplemented);
});

await page.go([]);
await clickAndSettle('wait 1s', inner.document.body);
for (let request = 0; request < 20 && page.now < 1000; request += 1) await settle();
check('waiting lets the servers elect a leader', () => {
  assert(leaders().length === 1 && !page.isRunning, `there are ${leaders().length} leaders`);
});

finishReport();
