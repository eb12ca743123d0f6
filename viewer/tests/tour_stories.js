// Checks that particular tours show what their captions talk about.

/** @import {Player} from '../page/player/player.js' */
import { findAll } from '../page/util/dom.js';
import { assert, assertEqual, check } from './support/report.js';
import { textsOf } from './support/user.js';

/** @type {Record<string, (player: Player) => void>} */
export const checksOfParts = { '4a': checkElection, '4d': checkStore };

/** @param {Player} player */
function checkElection(player) {
  const { box, cards, network } = player.scene;
  const captionWithTwoLeaders = 5;

  /** @param {number} number */
  const ringAtCaption = (number) => {
    player.goTo(player.stops[number]);
    const share = Number(network.discs[0].style.getPropertyValue('--left'));
    return Math.round(100 * share);
  };

  check('4a shows a timer running out during its first three captions', () => {
    const [first, second, third] = [1, 2, 3].map(ringAtCaption);
    assert(first > second && second > 0 && third === 0, `the ring is at ${[first, second, third]}`);
  });

  player.goTo(player.stops[captionWithTwoLeaders]);

  check('4a shows the three votes of the new leader', () => {
    assertEqual(findAll(cards[0].box, '.chip.good').length, 3);
  });

  check('4a shows two leaders, one of them behind four cut links', () => {
    assertEqual(textsOf('.disc.notable', box), ['S2', 'S37']);
    assertEqual(findAll(box, '.cut').length, 4);
    assertEqual(textsOf('.card .fault', box), ['isolated']);
  });
}

/** @param {Player} player */
function checkStore(player) {
  /** @param {number} number */
  const waitingServersAtCaption = (number) => {
    player.goTo(player.stops[number]);
    const cards = textsOf('.card', player.scene.box);
    return cards.filter((text) => /unset.*logged/.test(text)).length;
  };

  check('4d shows four followers that have logged the call but not yet applied it', () => {
    assertEqual(waitingServersAtCaption(1), 0);
    assertEqual(waitingServersAtCaption(2), 4);
    assertEqual(waitingServersAtCaption(4), 0);
  });
}
