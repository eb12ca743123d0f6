// The steps of dashboard.js that kill and restart each tier. They need a service without a crowd.

import { expect, waitUntil } from '../../../../../runtime/http/tests/steps.js';
import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { serversIn, watchedStep as step } from './false_claims.js';
import {
  kill,
  nextUpdate,
  press,
  restart,
  restartDashboard,
  shows,
  textOf,
  toneOf,
} from './page.js';
import { buy, order, visitShop } from './shop.js';

/** What the verdict has to say while a tier is down, by the ID of its section. */
const outages = {
  'to-frontends': 'Both outer balancers are out',
  frontends: 'All frontends are out',
  'to-gateways': 'Both inner balancers are out',
  gateways: 'Both gateways are out',
  servers: 'All application servers are out',
  'store-clients': 'All store clients are out',
  providers: 'The payment provider is out',
  database: 'The store has lost its majority',
};

const idleVerdict = 'New visitors reach the shop.';

/** The tiers without which seats still sell. */
const dispensableTiers = ['collectors', 'caches'];

/** The seats of section 0 that we have bought so far. */
let boughtCount = 0;

async function buyNextSeat() {
  await buy(boughtCount);
  boughtCount++;
}

async function awaitGreenVerdict() {
  await waitUntil(() => shows('verdict', 'All of the forwarded requests succeed'));
}

export async function testEachTier() {
  for (const [section, outage] of Object.entries(outages)) {
    await step(
      `the verdict is red without the tier "${section}", and green once it is back`,
      async () => {
        await kill(...serversIn(section));
        expect(
          shows('verdict', outage) && toneOf('outcome') === 'bad',
          'the outage is not reported',
        );

        await restart(...serversIn(section));
        expect(!shows('verdict', outage), 'the outage is still reported');
        await buyNextSeat();
        await awaitGreenVerdict();
      },
    );
  }

  for (const section of dispensableTiers) {
    await step(`the verdict stays true without the tier "${section}"`, async () => {
      await kill(...serversIn(section));
      await buyNextSeat();
      await awaitGreenVerdict();
      await restart(...serversIn(section));
    });
  }

  await step('no alarm outlasts the outages, and the hall shows what we have bought', async () => {
    await waitUntil(() => findAll('.server[data-tone=bad]').length === 0);
    await waitUntil(() => !shows('alerts', 'ServerIsDown') && Boolean(find('#problem').hidden));
    await waitUntil(() => findAll('#hall a:first-child .sold').length === boughtCount);
  });
}

export async function testIdleService() {
  await step('an idle service shows no traffic when a frontend leaves and returns', async () => {
    await fetch('/load/off', { method: 'POST' });
    await waitUntil(() => textOf('verdict') === idleVerdict && textOf('offered') === '0');

    /** @param {() => boolean} condition */
    const stayIdleUntil = (condition) =>
      waitUntil(() => {
        expect(!(Number(textOf('offered')) > 0), `the page shows ${textOf('offered')} requests/s`);
        return condition();
      });

    await kill('frontend-2');
    await stayIdleUntil(() => shows('frontend-2', 'SWIM: failed'));
    await restart('frontend-2');

    // The verdict remembers the last few seconds.
    await stayIdleUntil(() => shows('frontend-2', 'SWIM: alive') && shows('frontend-2', '0/s'));
    await nextUpdate();
    expect(!shows('verdict', 'requests'), 'the page has judged requests');
  });

  await step('the verdict shows that new connections hang at a paused balancer', async () => {
    press('balancer-1b', 'pause');
    await waitUntil(() => shows('verdict', 'Some new visitors') && toneOf('outcome') === 'warn');

    press('balancer-1b', 'resume');
    await waitUntil(() => textOf('verdict') === idleVerdict && toneOf('outcome') === 'good');
  });

  await step('a tier whose servers are all drained is out', async () => {
    for (const server of serversIn('gateways')) press(server, 'drain');
    await waitUntil(() => shows('verdict', outages.gateways) && toneOf('outcome') === 'bad');

    await nextUpdate();
    for (const server of serversIn('gateways')) press(server, 'undrain');
    await waitUntil(() => textOf('verdict') === idleVerdict);
  });

  await step('the card of a partitioned frontend says so', async () => {
    press('frontend-3', 'partition');
    await waitUntil(() => shows('frontend-3', 'partitioned') && toneOf('frontend-3') === 'warn');

    press('frontend-3', 'heal');
    await waitUntil(() => !shows('frontend-3', 'partitioned'));
  });

  await fetch('/load/on', { method: 'POST' });
}

export async function testFailedPurchase() {
  const seat = boughtCount;
  const seatInHall = findAll('#hall a:first-child i')[seat];

  await step('without the provider, a restarted dashboard calls no seat unpaid', async () => {
    await kill('provider-1');
    await waitUntil(
      async () => (await order(seat)).includes('Try again') && seatInHall.className !== '',
    );

    await restartDashboard();
    await waitUntil(() => seatInHall.className !== '');
    expect(shows('sold', 'payment unknown') && !shows('sold', 'paid'), `it says ${textOf('sold')}`);
  });

  await step('the hall and the books agree on the unpaid seat', async () => {
    await restart('provider-1');
    await waitUntil(
      () => seatInHall.className === 'unpaid' && shows('sold', '1 seat taken but unpaid'),
    );

    await waitUntil(() => {
      if (shows('books-status', ' 1 seat taken but unpaid')) return true;

      find('#close-books').click(); // does nothing while a job runs
      return false;
    });
  });

  await step('the customer finishes her purchase later, and sees all of her seats', async () => {
    const finishButton = `.unfinished button[value="${seat}"][formaction="/?section=0"]`;
    await waitUntil(async () => (await visitShop(3)).querySelector(finishButton) !== null);

    await buyNextSeat();
    await waitUntil(async () => findAll('.yours', await visitShop(0)).length === boughtCount);
    expect(!(await visitShop(3)).querySelector(finishButton), 'the shop still offers to finish');
    await waitUntil(() => seatInHall.className === 'sold');
  });

  await step('the hybrid clocks order the attempts of that purchase correctly', async () => {
    await waitUntil(() => shows('purchase-title', `seat ${seat} in section 0`));
    await waitUntil(
      () => shows('by-hybrid-clock', 'rejected') && shows('by-hybrid-clock', 'confirmed'),
    );
    expect(shows('causality', 'The hybrid clocks put every effect after'), textOf('causality'));
  });
}

export async function testEmptyTier() {
  await step('the verdict is red once every frontend has been removed', async () => {
    for (const frontend of serversIn('frontends')) press(frontend, 'remove');
    await waitUntil(() => serversIn('frontends').length === 0);
    await nextUpdate();
    expect(shows('verdict', 'All frontends are out'), `it says "${textOf('verdict')}"`);
  });
}
