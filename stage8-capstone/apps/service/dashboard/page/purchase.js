// Lists the log records of the latest purchase twice, in the order of the servers' wall clocks and
// in that of their hybrid logical clocks. Only the first can put an effect before its cause.

import { element, find } from './dom.js';
import { hasStage } from './stages.js';

/** @import {LogRecord, State} from './state.js' */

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

/**
 * Returns an item for each record, and flags those that come before their causes.
 * @param {LogRecord[]} records
 * @param {(record: LogRecord) => string} formatTime
 */
function renderRecords(records, formatTime) {
  const events = records.map((record) => record.event);

  return records.map((record, index) => {
    const footnote = record.isLate ? '*' : '';
    const text = `${record.event}${footnote} ${formatTime(record)}\n${record.server}`;
    const item = element('li', {}, text);

    const cause = causes[record.event];
    if (events.indexOf(cause) > index) {
      item.className = 'early';
      item.title = `This appears before its cause, "${cause}."`;
    }
    return item;
  });
}

/** @param {State} state */
function titleOf({ purchase, stages }) {
  if (!purchase) {
    const hasLogs = hasStage(stages, 1);
    return hasLogs
      ? 'Buy a seat to see its log records here.'
      : 'Without stage 1, there are no logs.';
  }

  const { seat, section, records } = purchase;
  const title = `the records of seat ${seat} in section ${section}, with their times in ms`;
  const needsFootnote = records.some((record) => record.isLate);
  return needsFootnote ? `${title} (* stamped too late to pass on)` : title;
}

/** @param {State} state */
export function showPurchase(state) {
  find('#purchase-title').textContent = titleOf(state);

  const records = state.purchase?.records ?? [];
  const startUs = Math.min(...records.map((record) => record.wallUs));

  /** @param {number} timeUs */
  const msSinceStart = (timeUs) => Math.round((timeUs - startUs) / 1000);

  const byWallClock = records.toSorted((a, b) => a.wallUs - b.wallUs);
  find('#by-wall-clock').replaceChildren(
    ...renderRecords(byWallClock, ({ wallUs }) => `${msSinceStart(wallUs)}`),
  );

  const stamped = records.filter((record) => record.timeUs !== 0);
  const byHybridClock = stamped.toSorted((a, b) => a.timeUs - b.timeUs || a.counter - b.counter);
  find('#by-hybrid-clock').replaceChildren(
    ...renderRecords(byHybridClock, ({ timeUs, counter }) => `${msSinceStart(timeUs)}+${counter}`),
  );
}
