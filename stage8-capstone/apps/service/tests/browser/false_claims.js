// Checks every update of the dashboard for claims that are false of our solution, or that
// contradict what the test has done.

import { expect, step } from '../../../../../runtime/http/tests/steps.js';
import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { isShownDown, lastPressed, shows, textOf, toneOf } from './page.js';

/** The sections of the tiers that every purchase needs. */
const essentialTiers = [
  'to-frontends',
  'frontends',
  'to-gateways',
  'gateways',
  'servers',
  'store-clients',
  'providers',
  'database',
];

/** @param {string} section */
export function serversIn(section) {
  return findAll(`#${section} .server`).map(({ id }) => id);
}

function isGreenDuringOutage() {
  const tiers = essentialTiers.map(serversIn).filter((servers) => servers.length > 0);
  return toneOf('outcome') === 'good' && tiers.some((servers) => servers.every(isShownDown));
}

function showsHealthyServerAsDown() {
  const isNight = !find('#night progress').hidden;
  const mayBeDown = ['kill', 'remove', 'start'];
  const cards = findAll('.server').filter(({ id }) => isShownDown(id));
  return !isNight && cards.some(({ id }) => !mayBeDown.includes(lastPressed.get(id) ?? ''));
}

/** @type {Record<string, () => boolean>} */
const falseClaims = {
  'all is well although a tier is down': isGreenDuringOutage,
  "a server that we haven't killed is down": showsHealthyServerAsDown,
  'a term has two leaders': () => shows('leaders', ' and '),
  'the hybrid clocks are wrong': () => textOf('by-hybrid-clock').includes('✗'),
  'a seat is lost or sold twice': () => findAll('#hall :is(.missing, .oversold)').length > 0,
  'a stage is failing': () => findAll('#stages [data-trouble=failing]').length > 0,
};

/**
 * Like step(), but also fails if the page makes a false claim, however briefly.
 * @param {string} claim
 * @param {() => Promise<void>} run
 */
export function watchedStep(claim, run) {
  let complaint = '';
  const observer = new MutationObserver(() => {
    for (const [falseClaim, isMade] of Object.entries(falseClaims)) {
      if (isMade()) complaint ||= `the page has claimed that ${falseClaim}`;
    }
  });

  return step(claim, async () => {
    observer.observe(document.body, { subtree: true, childList: true });
    await run();
    observer.disconnect();
    expect(complaint === '', complaint);
  });
}
