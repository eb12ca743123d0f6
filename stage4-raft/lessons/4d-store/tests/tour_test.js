// Checks that the tour shows what its captions talk about.

import { assertEqual, check, finishReport } from '../../../../viewer/tests/support/report.js';
import { openTour, textsOf } from '../../../../viewer/tests/support/user.js';

const { player } = await openTour('4d');
/** @param {number} number */
const waitingServersAtCaption = (number) => {
  player.goTo(player.stops[number]);
  const cards = textsOf('.card', player.scene.box);
  return cards.filter((text) => /unset.*logged/.test(text)).length;
};

check('the tour shows four followers that have logged the call but not yet applied it', () => {
  assertEqual(waitingServersAtCaption(1), 0);
  assertEqual(waitingServersAtCaption(2), 4);
  assertEqual(waitingServersAtCaption(4), 0);
});

finishReport();
