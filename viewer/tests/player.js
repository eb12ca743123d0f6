// Tests the animation of whichever run the page has.

/** @import {RunPage} from '../page/viewer/run_page.js' */
import { isClientEvent, noNode, numberOf } from '../page/run/events.js';
import { actorOf } from '../page/text/sentences.js';
import { findAll } from '../page/util/dom.js';
import { present } from '../page/util/lists.js';
import { isShowingScene } from '../page/viewer/mode.js';
import {
  assert,
  assertEqual,
  assertIncludes,
  check,
  finishReport,
  started,
} from './support/report.js';
import { assertNothingHasRun, find, press, textsOf } from './support/user.js';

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

  check('each finding is listed, and leads to its event', () => {
    const numbers = present(run.mainFindings.map(({ event }) => event && numberOf(event)));
    assertEqual(findAll(document, '#explanation li').length, run.mainFindings.length);
    assertEqual(textsOf('#explanation li .link').sort(), numbers.sort());

    for (const link of findAll(document, '#explanation li .link')) {
      link.click();
      assertEqual(numberOf(player.event), link.textContent);
      assertIncludes(find('#panel h2').textContent, `${link.textContent} `);
    }
  });
}

/**
 * Returns the badges of the first and the last witness, as if the run came from another world.
 * @param {string} world
 */
const badgesIn = (world) => {
  const realWorld = run.head.world;
  run.head.world = world;

  const ends = [run.witnesses[0], run.witnesses[run.witnesses.length - 1]];
  const badges = ends.map((witness) => {
    player.jumpTo(witness);
    return find('.step', player.caption).textContent;
  });

  run.head.world = realWorld;
  return badges;
};

if (run.head.violation && run.witnesses.length > 1) {
  check('in a search, the earlier witnesses are injected faults', () => {
    assertEqual(badgesIn('search'), ['Injected fault', 'Violation']);
  });

  check('in a simulation, the earlier witnesses are evidence', () => {
    assertEqual(badgesIn('simulator'), ['Evidence', 'Violation']);
  });
}

const visitedEvents = run.events.slice(start + 1, maxVisitedEvents);

check('the slider reaches each event, and says where it happens', () => {
  const { names } = pane.display;

  for (const event of visitedEvents) {
    slideTo(event.index);
    assertEqual(player.event.index, event.index);

    const isAtNode = !isClientEvent(event) && event.node !== noNode;
    assertIncludes(slider.ariaValueText, isAtNode ? names.tag(event.node) : actorOf(event, names));
  }
});

check('the cards show which nodes are down', () => {
  for (const { index } of visitedEvents) {
    slideTo(index);

    const lookDown = scene.cards.map(({ box }) => box.matches('.down'));
    const areDown = run.head.nodes.map((id) => run.isDown(id, index));
    assertEqual(lookDown, areDown);
  }
});

check('no markup from the trace has been executed', assertNothingHasRun);

check('the button plays and pauses, and no caption competes with the motion', () => {
  slideTo(start);
  button.click();
  assertEqual(button.textContent, 'Pause');
  assertEqual(player.caption.textContent.replace('Skipping ahead…', ''), '');

  button.click();
  assertEqual(button.textContent, 'Play');
});

// From here on, the page believes that the reader prefers reduced motion.
Object.assign(window, { matchMedia: () => ({ matches: true }) });

check('with reduced motion, each press arrives at the next stop', () => {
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
