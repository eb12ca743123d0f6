// Plays the sandbox of ./lab play 4b with the page's own controls. Appended to report.js, with `app` holding its address.
// We advance the game's clock ourselves, so nothing depends on the speed of the machine.

// A file can't script a page from another origin, so we run a copy. The server accepts its moves because the browser
// doesn't say where a request comes from if web security is off and the host has a name other than localhost.
const address = app[0].replace('127.0.0.1', 'game.test');
const prelude = `<script>
  const originalFetch = fetch;
  fetch = (target, options) => originalFetch('${address}' + target.slice(target.indexOf('?')), options);
  history.replaceState = requestAnimationFrame = () => 0;
<\/script>`;
const srcdoc = (await (await fetch(address)).text()).replace('<head>', '<head>' + prelude);
const frame = Object.assign(document.createElement('iframe'), {width: 390, height: 760, srcdoc});
await new Promise(onload => document.body.append(Object.assign(frame, {onload})));
const inner = frame.contentWindow, page = await inner.eval('ready'), {clock, scene} = page;

const viewOf = index => inner.plainOf(inner.viewIn(page.game, page.position, index));
const leaders = () => [...scene.cards.keys()].filter(index => viewOf(index).role === 'leader');
const commandsOf = index => viewOf(index).log.map(({command}) => command).filter(Boolean).join(' ');

async function settle() {
  while (clock.request) await clock.request.then(() => new Promise(resolve => setTimeout(resolve)));
  if (clock.isRunning) await clock.advance(0);
}

async function click(box, text) {
  [...box.querySelectorAll('button:enabled')].find(button => button.textContent.startsWith(text)).click();
  await settle();
}

async function runUntil(isMet) {
  const deadline = clock.now + 5000;
  while (!isMet() && clock.isRunning && clock.now < deadline) {
    await settle();
    await clock.advance(50);
  }
}

check('the heading names the part and whose code runs', () => differs(inner.document.title, '4b Log replication, with our solution'));

if (!clock.isRunning) await click(clock.box, 'Run');
await runUntil(() => leaders().length);
const [old] = leaders();
await click(scene.cards[old], 'isolate');
for (let count = 0; count < 3; ++count) await click(scene.cards[old], 'propose');
await runUntil(() => leaders().length === 2 && commandsOf(old).split(' ').length === 3);
const piled = commandsOf(old), [successor] = leaders().filter(index => index !== old);
check('an isolated leader piles up entries', () => differs(/^.1 .2 .3$/.test(piled), true) || differs(commandsOf(successor), ''));

await click(scene.cards[successor], 'propose');
await runUntil(() => commandsOf(successor));
await click(clock.box, 'Heal');
await runUntil(() => commandsOf(old) === commandsOf(successor));
check('they are overwritten after the network has healed', () => differs(commandsOf(old), commandsOf(successor)) ||
  differs([...scene.cards[old].querySelectorAll('.chip.bad')].map(each => each.textContent).join(' '), piled));

await runUntil(() => page.position.flight.length);
const {length: inFlight} = page.position.flight, {length: made} = page.names;
scene.box.querySelector('.dart.clickable').click();
await settle();
check('a click drops a message', () => differs(page.turns[made].move.verb, 'lose') || differs(page.turns[made].position.flight.length, inFlight - 1));

await click(clock.box, 'Step');
const stopped = clock.now;
await click(clock.box, 'Step');
check('a step advances the clock and stops it again', () => differs(clock.now > stopped && !clock.isRunning, true));
await click(clock.box, 'Run');
check('the page can follow every move of a plan that was made twice', () => differs(clock.plan.turns.length, clock.plan.times.length));
await click(clock.box, 'Stop');
check('nothing is hidden on a phone', () => hiddenIn(scene) || differs(inner.document.documentElement.scrollWidth <= 390, true));

const cards = () => scene.cards.map(card => card.textContent).join(), supplemented = cards();
page.game.table.version = '';
await page.go(page.names);
check('replaying all moves gives the same cards as the supplements', () => differs(page.game.table.is_supplement, false) || differs(cards(), supplemented));
finishReport();
