// Uses the dashboard as a person would. `./lab test service` adds this script to the page
// (visit.cc), and keeps a trickle of requests flowing to the service.

import { expect, finish, waitUntil } from '../../../../../runtime/http/tests/steps.js';
import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { watchedStep as step } from './false_claims.js';
import { expectAccessible, inFrame } from './frames.js';
import { testNewHalls, testOpeningNight } from './halls.js';
import { testEachTier, testEmptyTier, testFailedPurchase, testIdleService } from './outages.js';
import {
  isShownDown,
  nextUpdate,
  press,
  raftLeader,
  rateOf,
  restart,
  select,
  shows,
  textOf,
  toneOf,
} from './page.js';
import { customer } from './shop.js';

const stageCount = 8;
const phone = { width: 390, height: 740 };
const laptop = { width: 1366, height: 768 };
const frontends = ['frontend-1', 'frontend-2', 'frontend-3'];

/** Far more than the four requests that visit.cc can have in flight when a server is killed. */
const answersToProveProgress = 100;

// These compare a slow frontend's rate with a fast one's. Round robin makes the ratio about 1, less
// some noise in the measurement. Least connections makes it far lower, since each request stays
// at the slow frontend for an extra 200 ms. The gap ensures that no ratio satisfies both.
const minRatioWithRoundRobin = 0.7;
const maxRatioWithLeastConnections = 0.5;

/** @param {string} server */
function isServing(server) {
  return toneOf(server) === 'good' && rateOf(server) > 0;
}

/** @param {string} algorithm */
function chooseAlgorithm(algorithm) {
  select('balancer-1');

  /** @type {HTMLSelectElement} */
  const menu = find('#controls select');
  menu.value = algorithm;
  menu.dispatchEvent(new Event('change'));
}

/**
 * Whether nothing covers the middle of an element, and it lies within its window.
 * @param {Element} element
 */
function isInSight(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(element.ownerDocument.elementFromPoint(x + width / 2, y + height / 2));
}

/** Returns how many of the test's own requests the service has answered. */
async function countAnswers() {
  const response = await fetch('/answered');
  return Number(await response.text());
}

await step('the page marks every stage as borrowed', async () => {
  await waitUntil(() => findAll('#stages li[data-origin=borrowed]').length === stageCount);
});

await step('a new hall has none of the sales of an earlier run', async () => {
  const response = await fetch('/hall/new', { method: 'POST' });
  expect(response.ok, `opening a new hall has failed with status ${response.status}`);
  await waitUntil(() => findAll('#hall .sold').length === 0);
});

await step('the controls of a server appear only while it is selected', async () => {
  const isKillOffered = () => findAll('[data-action=kill]').some((each) => each.checkVisibility());
  expect(!isKillOffered(), 'the page opens with a button that kills a server');

  select('gateway-1');
  expect(isKillOffered() && shows('selected', 'gateway-1'), 'the controls have not appeared');
  expect(document.activeElement === find('#controls'), 'the focus has not moved to the controls');

  dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }));
  expect(!isKillOffered(), 'Escape has not closed the controls');
  expect(document.activeElement === find('#gateway-1'), 'the focus has not returned to the card');
});

await step('servers that nobody has seen working are not green', async () => {
  for (const server of ['provider-1', 'store-client-1', 'server-1', 'collector-1']) {
    await waitUntil(() => shows(server, 'running') || shows(server, 'working'));
    expect(toneOf(server) === '', `${server} is shown as ${toneOf(server)}`);
  }
});

await step('all frontends serve requests', async () => {
  // The test's requests all come from one visitor, whom the hash ring would keep on one frontend.
  chooseAlgorithm('least-connections');
  await waitUntil(() => frontends.every(isServing));
});

await step('a killed frontend is shown as down and as getting no requests', async () => {
  press('frontend-2', 'kill');
  await waitUntil(() => shows('frontend-2', 'down, gets no requests'));
});

await step('the second half of a double click does not restart it', async () => {
  find('#controls [data-action=start]').dispatchEvent(new MouseEvent('click', { detail: 2 }));
  await nextUpdate();
  expect(isShownDown('frontend-2'), 'it has been restarted');
});

await step('SWIM declares the killed frontend failed', async () => {
  await waitUntil(() => shows('frontend-2', 'SWIM: failed'));
});

await step('the service keeps answering while a frontend is down', async () => {
  const before = await countAnswers();
  await waitUntil(async () => (await countAnswers()) > before + answersToProveProgress);
});

await step('an alert names the killed frontend', async () => {
  await waitUntil(() => shows('alerts', 'ServerIsDown frontend-2'));
});

await step('a restarted frontend serves requests, and its alert resolves', async () => {
  await restart('frontend-2');
  await waitUntil(() => frontends.every(isServing) && !shows('alerts', 'ServerIsDown'));
});

await step('round robin gives a slow frontend a similar rate to a fast one', async () => {
  chooseAlgorithm('round-robin');
  press('frontend-1', 'slow');

  // The slow frontend is still selected, so the controls show its latency.
  const medianOfAtLeast100Ms = /p50 (\d{3} ms|[\d.]+ s)/;
  const isMeasuredSlow = () => medianOfAtLeast100Ms.test(textOf('controls'));
  const keepsUp = () => rateOf('frontend-1') > minRatioWithRoundRobin * rateOf('frontend-2');
  await waitUntil(() => isMeasuredSlow() && keepsUp());
});

await step('least connections gives a slow frontend a much lower rate', async () => {
  chooseAlgorithm('least-connections');
  await waitUntil(() => rateOf('frontend-1') < maxRatioWithLeastConnections * rateOf('frontend-2'));

  press('frontend-1', 'fast');
});

await step('a drained frontend gets no requests and is shown as safe to stop', async () => {
  press('frontend-3', 'drain');
  await waitUntil(
    () => shows('frontend-3', 'drained, can be stopped') && rateOf('frontend-3') === 0,
  );
});

await step('an undrained frontend serves requests again', async () => {
  press('frontend-3', 'undrain');
  await waitUntil(() => isServing('frontend-3'));
});

await step('a new frontend serves requests', async () => {
  find('#add-frontend').click();
  await waitUntil(() => isServing('frontend-4'));
});

await step('the card of a removed frontend disappears', async () => {
  press('frontend-4', 'remove');
  await waitUntil(() => !document.getElementById('frontend-4'));
});

await step('an application server shows its rate of requests', async () => {
  // Until now, the test has made only requests that a gateway can answer by itself.
  await fetch('/read', { method: 'POST' });
  await waitUntil(() => rateOf('server-1') > 0);
});

await step('a seat that is bought lights up in the hall', async () => {
  /** @type {HTMLAnchorElement} */
  const lastSection = find('#hall a:last-child');
  const seats = findAll('i', lastSection);
  const lastSeat = seats.length - 1;
  const order = new URLSearchParams({ seat: String(lastSeat), customer });

  // The response from another origin is opaque, so we retry until the seat shows that it worked.
  await waitUntil(async () => {
    await fetch(lastSection.href, {
      method: 'POST',
      mode: 'no-cors',
      credentials: 'include',
      body: order,
    });
    return seats[lastSeat].className === 'sold';
  });
});

await step('the sale is listed both by wall clock and by hybrid clock', async () => {
  await waitUntil(
    () => shows('by-wall-clock', 'confirmed') && shows('by-hybrid-clock', 'confirmed'),
  );
});

await step('the page recognizes the buyer, and lights up the path of the purchase', async () => {
  /** @param {string} tier */
  const isLit = (tier) => findAll(`#${tier} .on-trail`).length > 0;
  await waitUntil(() => ['frontends', 'gateways', 'servers', 'providers'].every(isLit));
  await waitUntil(() => shows('purchase-title', 'your purchase'));

  for (const { id } of findAll('.on-trail:not(#provider-1)')) {
    expect(shows('by-wall-clock', id), `${id} is lit up, although no record mentions it`);
  }
});

await step('closing the books reports one sale', async () => {
  await waitUntil(() => {
    if (textOf('books-status').startsWith('1 sale ')) return true;

    find('#close-books').click(); // does nothing while a job runs
    return false;
  });
});

await step('the original frontends show a count of views', async () => {
  const someViews = / [1-9][\d,]* views/;
  await waitUntil(() => frontends.every((name) => someViews.test(textOf(name))));
});

await testEachTier();
await testIdleService();
await testFailedPurchase();

await step('a crowd buys more seats', async () => {
  const countSold = () => findAll('#hall .sold').length;
  const soldBefore = countSold();

  find('[data-crowd=steady]').click();
  await waitUntil(() => countSold() > soldBefore && Number(textOf('goodput')) > 0);
});

await step('the ring shows the visitors of each frontend, including a new one', async () => {
  /** @param {string} name */
  const hasVisitors = (name) => findAll(`#ring path[data-frontend=${name}]`).length > 0;

  chooseAlgorithm('bounded-hash');
  await waitUntil(() => frontends.every(hasVisitors) && !hasVisitors('frontend-4'));

  find('#add-frontend').click();
  await waitUntil(() => hasVisitors('frontend-4') && shows('moves', 'Since “add frontend-4,”'));
  await waitUntil(() => shows('shares', 'frontend-4'));
});

await step("Raft's cards show committed entries, and a new term after a failover", async () => {
  await waitUntil(() => raftLeader() !== undefined && findAll('#raft .committed').length > 0);
  const first = raftLeader() ?? { name: '', term: 0 };

  press(first.name, 'kill');
  await waitUntil(() => {
    const leader = raftLeader();
    return leader !== undefined && leader.name !== first.name && leader.term > first.term;
  });
  expect(find('#raft .card.down').ariaLabel === first.name, 'the wrong card is marked as down');

  await restart(first.name);
  await waitUntil(() => findAll('#raft .card.down').length === 0);
});

await step('the page is accessible with light and with dark colors', async () => {
  for (const scheme of ['light', 'dark']) {
    await inFrame({ ...laptop, scheme }, async (page) => {
      find('#frontend-1', page).click();
      await expectAccessible(page);
    });
  }
});

await step('on a phone, the chart stays in sight beside the controls of any server', async () => {
  await inFrame({ ...phone, scheme: 'light' }, async (page) => {
    const { scrollWidth, clientWidth } = page.documentElement;
    expect(scrollWidth <= clientWidth, 'the page scrolls sideways');

    for (const card of findAll('.server', page)) {
      card.click();
      for (const element of [card, find('#rates', page), find('[data-action=kill]', page)]) {
        expect(
          isInSight(element),
          `${element.id || 'kill'} is hidden while ${card.id} is selected`,
        );
      }
    }
    await expectAccessible(page);
  });
});

await step('an application server reports a store that has lost its majority', async () => {
  press('database-1', 'kill');
  press('database-2', 'kill');
  await waitUntil(() => shows('servers', 'store unavailable'));
});

await step('the page shows failing requests and a store without a majority', async () => {
  const allReportFailures = () => frontends.every((name) => shows(name, '% fail'));
  await waitUntil(() => Number(textOf('failed')) > 0 && allReportFailures());
  await waitUntil(() => shows('database-3', 'no majority'));
});

await step('with a goodput of 0, the verdict is red and nothing is green', async () => {
  press('gateway-1', 'kill');
  press('gateway-2', 'kill');

  await waitUntil(() => shows('verdict', 'All of the crowd’s requests fail'));
  await waitUntil(() => toneOf('outcome') === 'bad' && !document.querySelector('[data-tone=good]'));
  await waitUntil(() => shows('alerts', 'ClientsSeeErrors'));
});

await testOpeningNight();
await testNewHalls();
await testEmptyTier();

await finish();
