// The concert hall, with the seats that the store holds and those that have been paid for.

import { element, find, findAll } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';
import { countOf } from './format.js';

/** @import {State} from './state.js' */

/**
 * See hall/hall.h. Seats are numbered through all sections.
 * @typedef {object} Hall
 * @property {number} id changes when the service gets another hall
 * @property {number} sections
 * @property {number} seatsPerSection
 * @property {Record<string, number> | null} charges how often each order has been charged, or null
 *   if we haven't read the ledger yet
 * @property {number[] | null} taken the seats in the store, or null if we haven't read it yet
 * @property {number[] | null} unpaid those of them without a charge, or null if we don't know
 * @property {number[]} missing seats that had been paid for, but were free when we read the store
 * @property {boolean} isCurrent whether the latest attempt to read the store has succeeded
 * @property {boolean} isLedgerCurrent likewise for the ledger
 * @property {boolean} canOpenNew
 * @property {string[]} shopUrls
 */

/** What a seat can be, other than free. Each name is also a class in hall.css. */
const conditions = {
  sold: 'paid for',
  unpaid: 'taken but unpaid',
  taken: 'taken, payment unknown',
  missing: 'paid for but shown as free',
  oversold: 'paid for twice',
};

/**
 * Creates a section, which is also a link to its page in the shop.
 * @param {number} number
 * @param {number} seatCount
 * @param {string} shopUrl
 */
function createSection(number, seatCount, shopUrl) {
  const seats = Array.from({ length: seatCount }, () => element('i'));
  const link = {
    href: `${shopUrl}?section=${number}`,
    target: '_blank',
    ariaLabel: `section ${number}`,
  };
  return element('a', link, ...seats, element('span', {}, String(number)));
}

/**
 * Returns a key of `conditions` for each seat, or an empty string for one that is free.
 * @param {Hall} hall
 * @returns {string[]}
 */
function conditionsOfSeats({ sections, seatsPerSection, charges, taken, unpaid, missing }) {
  const seats = Array(sections * seatsPerSection).fill('');
  for (const seat of taken ?? []) seats[seat] = 'taken';
  for (const seat of unpaid ?? []) seats[seat] = 'unpaid';

  // An order's number modulo the number of seats identifies its seat (8-box-office/orders.h).
  for (const [order, count] of Object.entries(charges ?? {})) {
    const seat = Number(order) % seats.length;
    const isFirstPayment = count === 1 && ['', 'taken', 'unpaid'].includes(seats[seat]);
    seats[seat] = isFirstPayment ? 'sold' : 'oversold';
  }

  for (const seat of missing) {
    if (seats[seat] === 'sold') seats[seat] = 'missing';
  }
  return seats;
}

/**
 * Returns an entry of the legend for each condition that occurs.
 * @param {string[]} seats
 * @param {Hall} hall
 */
function renderLegend(seats, { charges }) {
  const entries = [];
  for (const [name, meaning] of Object.entries(conditions)) {
    const count = seats.filter((condition) => condition === name).length;
    const isShownAnyway = name === 'sold' && charges !== null;
    if (count === 0 && !isShownAnyway) continue;

    const label = `${countOf(count, 'seat')} ${meaning}`;
    entries.push(element('span', {}, element('i', { className: name }), label));
  }
  return entries;
}

/** @param {Hall} hall */
function describeReading({ taken, charges, isCurrent, isLedgerCurrent }) {
  const sources = [
    { name: 'store', wasRead: taken !== null, isCurrent },
    { name: 'ledger', wasRead: charges !== null, isCurrent: isLedgerCurrent },
  ];

  const sentences = [];
  for (const { name, wasRead } of sources.filter((source) => !source.isCurrent)) {
    sentences.push(
      wasRead
        ? `We can’t read the ${name} now, so this may be stale.`
        : `The ${name} hasn’t been read.`,
    );
  }
  return sentences.join(' ');
}

export function connectHall() {
  find('#new-hall').addEventListener('click', () => {
    if (confirm('Erase all sales, and restart every server?')) act('hall', 'new');
  });
}

/**
 * @param {State} state
 * @param {string} shopUrl
 */
export function showHall({ hall, night, books }, shopUrl) {
  const picture = find('#hall');
  for (let number = picture.childElementCount; number < hall.sections; number++) {
    picture.append(createSection(number, hall.seatsPerSection, shopUrl));
  }

  const seats = conditionsOfSeats(hall);
  for (const [number, seat] of findAll('i', picture).entries()) seat.className = seats[number];
  find('#sold').replaceChildren(...renderLegend(seats, hall));
  const occasion = night.progress ? 'This is the night’s hall. ' : '';
  find('#hall-reading').textContent = occasion + describeReading(hall);

  /** @type {HTMLButtonElement} */
  const button = find('#new-hall');
  button.hidden = !hall.canOpenNew;
  button.disabled = night.progress !== null || books.isRunning;

  const publicUrls = hall.shopUrls.join(' or ');
  find('#invitation').textContent = publicUrls ? `Buy yours at ${publicUrls}` : '';
}
