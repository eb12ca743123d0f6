// Checks that the tour shows what its captions talk about.

import { findAll } from '../../../../viewer/page/util/dom.js';
import {
  assert,
  assertEqual,
  check,
  finishReport,
} from '../../../../viewer/tests/support/report.js';
import { openTour, textsOf } from '../../../../viewer/tests/support/user.js';

const { player } = await openTour('4a');
const { box, cards, network } = player.scene;
const captionWithTwoLeaders = 5;

/** @param {number} number */
const ringAtCaption = (number) => {
  player.goTo(player.stops[number]);
  const share = Number(network.discs[0].style.getPropertyValue('--left'));
  return Math.round(100 * share);
};

check('the tour shows a timer running out during its first three captions', () => {
  const [first, second, third] = [1, 2, 3].map(ringAtCaption);
  assert(first > second && second > 0 && third === 0, `the ring is at ${[first, second, third]}`);
});

player.goTo(player.stops[captionWithTwoLeaders]);

check('the tour shows the three votes of the new leader', () => {
  assertEqual(findAll(cards[0].box, '.chip.good').length, 3);
});

check('the tour shows two leaders, one of them behind four cut links', () => {
  assertEqual(textsOf('.disc.notable', box), ['S2', 'S37']);
  assertEqual(findAll(box, '.cut').length, 4);
  assertEqual(textsOf('.card .fault', box), ['isolated']);
});

finishReport();
