// The steps of dashboard.js that change halls. They need sales in section 0.

import { expect, waitUntil } from '../../../../../runtime/http/tests/steps.js';
import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { watchedStep as step } from './false_claims.js';
import { nextUpdate, raftLeader, restartDashboard, shows, textOf, toneOf } from './page.js';
import { buy, visitShop } from './shop.js';

function countOwnSeats() {
  return findAll('#hall a:first-child .sold').length;
}

/** @param {string} selector */
function highestTermIn(selector) {
  const terms = findAll(selector).map(
    ({ textContent }) => textContent?.match(/term (\d+)/)?.[1] ?? 0,
  );
  return Math.max(0, ...terms.map(Number));
}

/** @param {boolean} isConfirmed */
async function clickNewHall(isConfirmed) {
  let wasAsked = false;
  window.confirm = () => {
    wasAsked = true;
    return isConfirmed;
  };

  await waitUntil(() => find('#new-hall').matches(':enabled'));
  find('#new-hall').click();
  expect(wasAsked, 'the button has asked for no confirmation');
}

async function expectReceipt() {
  expect(!find('#night-receipt').hidden, 'there is no link to the receipt');
  const receipt = await fetch(find('#save-receipt').getAttribute('href') ?? '');
  expect((await receipt.text()).includes(textOf('night-status')), 'the receipt has no verdict');
  expect(shows('night-details', '.lab/receipts/'), "the page doesn't say where the receipt is");
}

export async function testOpeningNight() {
  const ownCount = countOwnSeats();

  await step('opening night revives the service in an empty hall', async () => {
    find('#open-night').click();
    await waitUntil(() => shows('hall-reading', 'the night’s hall'));
    await waitUntil(() => shows('night-status', 'Selling seats') || !find('#night-receipt').hidden);
    expect(ownCount > 0 && countOwnSeats() === 0, "the night's hall has our seats");
  });

  await step('the night ends with a receipt, and can be repeated', async () => {
    await waitUntil(() => !find('#night-receipt').hidden);
    expect(toneOf('night') !== 'bad', textOf('night-reasons')); // a busy machine may have no result

    await expectReceipt();
    await waitUntil(() => find('#open-night').matches(':enabled'));
  });

  await step('after the night, the hall and the shop have our seats again', async () => {
    await waitUntil(() => countOwnSeats() === ownCount && textOf('hall-reading') === '');
    await waitUntil(async () => findAll('.yours', await visitShop(0)).length === ownCount);
  });

  await step('a restarted dashboard still has the receipt', async () => {
    await restartDashboard();
    await expectReceipt();
  });
}

export async function testNewHalls() {
  await step('declining a new hall keeps the old one', async () => {
    await waitUntil(() => countOwnSeats() > 0);
    await clickNewHall(false);
    await nextUpdate();
    expect(countOwnSeats() > 0, 'the seats are gone');
  });

  for (const ordinal of ['first', 'second']) {
    await step(`the ${ordinal} new hall shows nothing of the previous one`, async () => {
      await buy(0);
      await waitUntil(() => countOwnSeats() > 0 && shows('by-wall-clock', 'confirmed'));

      await clickNewHall(true);
      await waitUntil(() => countOwnSeats() === 0 && raftLeader() !== undefined);
      await waitUntil(() => textOf('hall-reading') === '');

      expect(textOf('by-wall-clock') === 'by wall clock', 'the old purchase is still there');
      expect(textOf('night-status') === '', "the old night's verdict is still there");
      expect(
        highestTermIn('#leaders *') <= highestTermIn('#raft .heading'),
        'an old leader is listed',
      );
      await waitUntil(async () => findAll('#seats :enabled', await visitShop(0)).length === 64);
    });
  }
}
