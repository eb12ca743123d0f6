// Uses the dashboard as a person would. `./lab test service` adds this script to the page
// (visit.cc), and keeps a trickle of requests flowing to the service.

import { finish, step, waitUntil } from '../../../../runtime/http/tests/steps.js';
import { find, findAll } from '../dashboard/page/dom.js';

const stageCount = 8;
const frontends = ['frontend-1', 'frontend-2', 'frontend-3'];

/** Far more than the four requests that visit.cc can have in flight when a server is killed. */
const answersToProveProgress = 100;

// These compare a slow frontend's rate with a fast one's. Round robin makes the ratio about 1, less
// some noise in the measurement. Least connections makes it far lower, since each request stays
// at the slow frontend for an extra 200 ms. The gap ensures that no ratio satisfies both.
const minRatioWithRoundRobin = 0.7;
const maxRatioWithLeastConnections = 0.5;

/**
 * Returns the text of an element, or an empty string if it doesn't exist yet.
 * @param {string} id
 */
function textOf(id) {
  return document.getElementById(id)?.textContent ?? '';
}

/**
 * @param {string} id
 * @param {string} phrase
 */
function shows(id, phrase) {
  return textOf(id).includes(phrase);
}

/**
 * Returns the requests per second that a server's card shows.
 * @param {string} server
 */
function rateOf(server) {
  return Number(document.querySelector(`#${server} [data-is=rate]`)?.textContent);
}

/** @param {string} server */
function isServing(server) {
  return shows(server, 'healthy') && rateOf(server) > 0;
}

/**
 * @param {string} server
 * @param {string} action
 */
function press(server, action) {
  find(`#${server} [data-action=${action}]`).click();
}

/** @param {string} algorithm */
function chooseAlgorithm(algorithm) {
  /** @type {HTMLSelectElement} */
  const menu = find('#balancer-1 select');
  menu.value = algorithm;
  menu.dispatchEvent(new Event('change'));
}

/** Returns how many of the test's own requests the service has answered. */
async function countAnswers() {
  const response = await fetch('/answered');
  return Number(await response.text());
}

await step('the page marks every stage as borrowed', async () => {
  await waitUntil(() => findAll('#stages li[data-origin=borrowed]').length === stageCount);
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
  press('frontend-2', 'start');
  await waitUntil(() => frontends.every(isServing) && !shows('alerts', 'ServerIsDown'));
});

await step('round robin gives a slow frontend a similar rate to a fast one', async () => {
  chooseAlgorithm('round-robin');
  press('frontend-1', 'slow');

  const medianOfAtLeast100Ms = /p50 (\d{3} ms|[\d.]+ s)/;
  const isMeasuredSlow = () => medianOfAtLeast100Ms.test(textOf('frontend-1'));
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
  find('[data-tier=frontends]').click();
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
  const order = new URLSearchParams({ seat: String(lastSeat), customer: '1' });

  // The response from another origin is opaque, so we retry until the seat shows that it worked.
  await waitUntil(async () => {
    await fetch(lastSection.href, { method: 'POST', mode: 'no-cors', body: order });
    return seats[lastSeat].className === 'sold';
  });
});

await step('the sale is listed both by wall clock and by hybrid clock', async () => {
  await waitUntil(
    () => shows('by-wall-clock', 'confirmed') && shows('by-hybrid-clock', 'confirmed'),
  );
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

await step('a crowd buys more seats', async () => {
  const countSold = () => findAll('#hall .sold').length;
  const soldBefore = countSold();

  find('[data-crowd=steady]').click();
  await waitUntil(() => countSold() > soldBefore && Number(textOf('goodput')) > 0);
});

await step('the leader of the store is marked', async () => {
  await waitUntil(() => shows('database', 'leader'));
});

await step('an application server reports a store that has lost its majority', async () => {
  press('database-1', 'kill');
  press('database-2', 'kill');
  await waitUntil(() => shows('servers', 'store unavailable'));
});

await step('the page shows failing requests and a store without a majority', async () => {
  const allReportFailures = () => frontends.every((name) => shows(name, 'requests fail'));
  await waitUntil(() => Number(textOf('failed')) > 0 && allReportFailures());
  await waitUntil(() => shows('database-3', 'no majority'));
});

await finish();
