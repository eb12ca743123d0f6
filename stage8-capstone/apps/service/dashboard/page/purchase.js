// Lists the log records of the latest purchase twice, in the order of the servers' wall clocks and
// in that of their hybrid logical clocks, and checks whether effects follow their causes.

import { element, find } from '../../../../../viewer/experiment/dom.js';
import { compareTimestamps, describeCausality, prematureIn } from './causality.js';
import { hasStage } from './stages.js';

/** @import {LogRecord, Purchase, State} from './state.js' */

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

/** @param {LogRecord[]} records */
function showRecords(records) {
  const startUs = Math.min(...records.map(({ wallUs }) => wallUs));

  /** @param {number} timeUs */
  const msSinceStart = (timeUs) => Math.round((timeUs - startUs) / 1000);

  const byWallClock = records.toSorted((a, b) => a.wallUs - b.wallUs);
  fillTable('#by-wall-clock', byWallClock, ({ wallUs }) => `${msSinceStart(wallUs)}`);

  const stamped = records.filter(({ timeUs }) => timeUs !== 0);
  const byHybridClock = stamped.toSorted(compareTimestamps);
  fillTable(
    '#by-hybrid-clock',
    byHybridClock,
    (each) => `${msSinceStart(each.timeUs)}+${each.counter}`,
  );

  const findings = [
    describeCausality('wall', byWallClock),
    describeCausality('hybrid', byHybridClock),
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
