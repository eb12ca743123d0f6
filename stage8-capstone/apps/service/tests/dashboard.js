// Uses the dashboard as a person would. `./lab test service` adds this script to the page
// (visit.cc), and keeps a trickle of requests flowing to the service.

import { finish, step, waitUntil } from '../../../../runtime/http/tests/steps.js';
import { find, findAll } from '../dashboard/page/dom.js';

const stageCount = 8;
const frontends = ['frontend-1', 'frontend-2', 'frontend-3'];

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

await step('the page says whose code each stage is', async () => {
  await waitUntil(() => findAll('#stages li[data-origin=borrowed]').length === stageCount);
});

await step('all frontends serve requests', async () => {
  // The test's requests all come from one visitor, whom the hash ring would keep on one frontend.
  chooseAlgorithm('least-connections');
  await waitUntil(() => frontends.every(isServing));
});

await step('a killed server is shown as down, and its balancer notices it', async () => {
  press('frontend-2', 'kill');
  await waitUntil(() => shows('frontend-2', 'down, gets no requests'));
});

await step('the membership drops it', async () => {
  await waitUntil(() => shows('frontend-2', 'SWIM: failed'));
});

await step('the service goes on without it', async () => {
  const before = await countAnswers();
  await waitUntil(async () => (await countAnswers()) > before + 100);
});

await step('an alert fires', async () => {
  await waitUntil(() => shows('alerts', 'ServerIsDown frontend-2'));
});

await step(
  'a server that was restarted serves requests again, and its alert resolves',
  async () => {
    press('frontend-2', 'start');
    await waitUntil(() => frontends.every(isServing) && !shows('alerts', 'ServerIsDown'));
  },
);

await step('round robin gives a slow server as many requests as the others', async () => {
  chooseAlgorithm('round-robin');
  press('frontend-1', 'slow');

  const medianOfAtLeast100Ms = /p50 (\d{3} ms|[\d.]+ s)/;
  const isMeasuredSlow = () => medianOfAtLeast100Ms.test(textOf('frontend-1'));
  await waitUntil(() => isMeasuredSlow() && rateOf('frontend-1') > 0.7 * rateOf('frontend-2'));
});

await step('least connections gives it fewer', async () => {
  chooseAlgorithm('least-connections');
  await waitUntil(() => rateOf('frontend-1') < 0.5 * rateOf('frontend-2'));

  press('frontend-1', 'fast');
});

await step('a drained server finishes its requests and gets no more', async () => {
  press('frontend-3', 'drain');
  await waitUntil(
    () => shows('frontend-3', 'drained, can be stopped') && rateOf('frontend-3') === 0,
  );
});

await step('it can come back', async () => {
  press('frontend-3', 'undrain');
  await waitUntil(() => isServing('frontend-3'));
});

await step('a new frontend serves requests', async () => {
  find('[data-tier=frontends]').click();
  await waitUntil(() => isServing('frontend-4'));
});

await step('a removed frontend leaves', async () => {
  press('frontend-4', 'remove');
  await waitUntil(() => !document.getElementById('frontend-4'));
});

await step('an application server shows its work', async () => {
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

await step('its records appear in two orders', async () => {
  await waitUntil(
    () => shows('by-wall-clock', 'confirmed') && shows('by-hybrid-clock', 'confirmed'),
  );
});

await step('the books report the sale', async () => {
  await waitUntil(() => {
    if (textOf('books-status').startsWith('1 sale ')) return true;

    find('#close-books').click(); // does nothing while a job runs
    return false;
  });
});

await step('the frontends count the views', async () => {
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

await step('an application server shows that the store is unavailable', async () => {
  press('database-1', 'kill');
  press('database-2', 'kill');
  await waitUntil(() => shows('servers', 'store unavailable'));
});

await step('the chart and the cards show that requests fail', async () => {
  const allReportFailures = () => frontends.every((name) => shows(name, 'requests fail'));
  await waitUntil(() => Number(textOf('failed')) > 0 && allReportFailures());
  await waitUntil(() => shows('database-3', 'no majority'));
});

await finish();
