// Tests the animation of whichever run the page has.

/** @import {RunPage} from '../page/viewer/run_page.js' */
import { isClientEvent } from '../page/run/events.js';
import { actorOf } from '../page/text/sentences.js';
import { findAll } from '../page/util/dom.js';
import { isShowingScene } from '../page/viewer/mode.js';
import {
  assert,
  assertEqual,
  assertIncludes,
  check,
  finishReport,
  started,
} from './support/report.js';
import { assertNothingHasRun, find, press } from './support/user.js';

const maxVisitedEvents = 200;

/** @type {RunPage} */
const page = await started();
const { player, activePane: pane } = page;
assert(player, 'the page has no player');
const { run, scene, slider, button } = player;
const start = Number(slider.min);

/** @param {number} index */
function slideTo(index) {
  slider.value = String(index);
  slider.dispatchEvent(new Event('input'));
}

check('the animation comes first', () => assert(isShowingScene(), 'the diagram does'));

if (run.head.violation) {
  check('it opens at the failure, with the controls on the first screen', () => {
    assert(player.event === run.failure, `it opens at index ${player.event.index}`);
    assert(button.getBoundingClientRect().bottom < innerHeight, 'the reader has to scroll');
  });

  check('the evidence includes the failure, and leads to its events', () => {
    slideTo(start);
    find('#evidence .decisive .link').click();
    assert(player.event === run.failure, `it leads to index ${player.event.index}`);
  });
}

if (run.head.violation && run.witnesses.length > 1) {
  check('only the last witness is labeled as the violation', () => {
    /** @param {string} world */
    const badgesIn = (world) =>
      [run.witnesses[0], run.witnesses[run.witnesses.length - 1]].map((witness) => {
        run.head.world = world;
        player.jumpTo(witness);
        return find('.step', player.caption).textContent;
      });

    assertEqual(badgesIn('search'), ['Injected fault', 'Violation']);
    assertEqual(badgesIn('simulator'), ['Evidence', 'Violation']);
  });
}

check('the slider reaches each event, describes it, and shows who is down', () => {
  for (const event of run.events.slice(start + 1, maxVisitedEvents)) {
    const { index } = event;
    slideTo(index);
    assertEqual(player.shownIndex, index);
    const { names } = pane.display;
    const actor =
      isClientEvent(event) || event.node === 0 ? actorOf(event, names) : names.tag(event.node);
    assertIncludes(slider.ariaValueText, actor);

    const areDown = run.head.nodes.map((id) => run.isDown(id, index));
    assertEqual(
      scene.cards.map(({ box }) => box.matches('.down')),
      areDown,
    );
  }
  assertNothingHasRun();
});

check('the button plays and pauses, and no caption competes with the motion', () => {
  slideTo(start);
  button.click();
  assertEqual(button.textContent, 'Pause');
  assertEqual(player.caption.textContent.replace('Skipping ahead…', ''), '');

  button.click();
  assertEqual(button.textContent, 'Play');
});

check('with reduced motion, each press arrives at the next stop', () => {
  Object.assign(window, { matchMedia: () => ({ matches: true }) });
  slideTo(start);

  for (const { last } of player.stops.slice(1)) {
    press('t');
    assertEqual(player.shownIndex, last);
  }
});

check('the diagram continues at the same event', () => {
  player.back();
  const { event } = player;
  find('#toggle').click();

  assert(pane.chosen === event, 'it has chosen another one');
  assert(pane.scroller.clientHeight > 0, 'the diagram is hidden');
});

check('the animation continues at the event that the diagram has selected', () => {
  press('j');
  find('#toggle').click();

  assert(player.event === pane.chosen, 'it shows another one');
  const visibleCards = findAll(scene.box, '.card').filter(({ offsetHeight }) => offsetHeight > 0);
  assertEqual(visibleCards.length, run.head.nodes.length);
});

finishReport();
