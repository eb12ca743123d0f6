// Lists the log records of the latest purchase twice, in the order of the servers' wall clocks and
// in that of their hybrid logical clocks, and checks whether effects follow their causes.

import { element, find } from './dom.js';
import { countOf } from './format.js';
import { hasStage } from './stages.js';

/** @import {LogRecord, Purchase, State} from './state.js' */

/**
 * The event that has to precede each of the others.
 * @type {Record<string, string>}
 */
const causes = {
  forwarded: 'received',
  charging: 'forwarded',
  charged: 'charging',
  confirmed: 'charged',
  answered: 'confirmed',
};

const titles = { you: 'your purchase', person: 'a purchase', crowd: 'a purchase by the crowd' };

/**
 * Returns the servers that have handled a person's purchase, according to its records. We don't
 * follow the crowd's purchases, which would make the page flicker.
 * @param {State} state
 */
export function serversOnTrail({ purchase, servers }) {
  if (!purchase || purchase.buyer === 'crowd') return [];

  const names = purchase.records.map(({ server }) => server);
  const wasCharged = purchase.records.some(({ event }) => event === 'charged');
  return servers.filter(({ name, tier }) =>
    tier === 'providers' ? wasCharged : names.includes(name),
  );
}

/**
 * Returns the records that come before the first record of their cause.
 * @param {LogRecord[]} records
 */
function prematureIn(records) {
  const events = records.map(({ event }) => event);
  return records.filter(({ event }, index) => events.indexOf(causes[event]) > index);
}

/**
 * @param {string} selector of the table
 * @param {LogRecord[]} records
 * @param {(record: LogRecord) => string} formatTime
 */
function fillTable(selector, records, formatTime) {
  const premature = prematureIn(records);

  const rows = records.map((record) => {
    const isPremature = premature.includes(record);
    const marks = (record.mightBeMisordered ? '*' : '') + (isPremature ? ' ✗' : '');
    const texts = [formatTime(record), record.event + marks, record.server];
    const cells = texts.map((text) => element('td', {}, text));
    return element('tr', { className: isPremature ? 'premature' : '' }, ...cells);
  });

  find(`${selector} tbody`).replaceChildren(...rows);
  find(selector).hidden = rows.length === 0;
}

/**
 * @param {string} clock
 * @param {LogRecord[]} records in the order of that clock
 */
function describeCausality(clock, records) {
  if (records.length === 0) return '';

  const { length } = prematureIn(records);
  if (length === 0) return `The ${clock} put every effect after its cause.`;

  const noun = length === 1 ? 'its cause' : 'their causes';
  return `The ${clock} put ${countOf(length, 'effect')} before ${noun} (✗).`;
}

/** @param {LogRecord[]} records */
function showRecords(records) {
  const startUs = Math.min(...records.map(({ wallUs }) => wallUs));

  /** @param {number} timeUs */
  const msSinceStart = (timeUs) => Math.round((timeUs - startUs) / 1000);

  const byWallClock = records.toSorted((a, b) => a.wallUs - b.wallUs);
  fillTable('#by-wall-clock', byWallClock, ({ wallUs }) => `${msSinceStart(wallUs)}`);

  const stamped = records.filter(({ timeUs }) => timeUs !== 0);
  const byHybridClock = stamped.toSorted((a, b) => a.timeUs - b.timeUs || a.counter - b.counter);
  fillTable(
    '#by-hybrid-clock',
    byHybridClock,
    (each) => `${msSinceStart(each.timeUs)}+${each.counter}`,
  );

  const findings = [
    describeCausality('wall clocks', byWallClock),
    describeCausality('hybrid clocks', byHybridClock),
  ];
  find('#causality').textContent = findings.join(' ');
}

/** @param {Purchase} purchase */
function titleOf({ buyer, seat, section }) {
  return `${titles[buyer]}: seat ${seat} in section ${section}`;
}

/** @param {State} state */
function noteFor({ purchase, stages }) {
  if (!hasStage(stages, 1)) return 'Without stage 1, there are no logs.';
  if (!purchase) return 'Buy a seat to light up its path, and to see its log records here.';

  const sentences = ['Times are in ms.'];
  if (purchase.buyer === 'crowd') {
    sentences.push('Buy a seat to light up its path.');
  } else {
    sentences.push('The servers that handled it are lit up above.');
  }
  if (purchase.records.some(({ mightBeMisordered }) => mightBeMisordered)) {
    sentences.push('An asterisk means that the server couldn’t vouch for the timestamp.');
  }
  return sentences.join(' ');
}

/** @param {State} state */
export function showPurchase(state) {
  const { purchase } = state;

  find('#purchase').classList.toggle('has-trail', serversOnTrail(state).length > 0);
  find('#purchase-title').textContent = purchase ? titleOf(purchase) : titles.you;
  showRecords(purchase?.records ?? []);
  find('#purchase .note').textContent = noteFor(state);
}
