// The concert hall, with the seats that the store holds and those that have been paid for.

import { act } from './actions.js';
import { element, find, findAll } from './dom.js';
import { countOf } from './format.js';

/** @import {State} from './state.js' */

/**
 * See hall/hall.h. Seats are numbered through all sections.
 * @typedef {object} Hall
 * @property {number} sections
 * @property {number} seatsPerSection
 * @property {Record<string, number>} charges how often each order has been charged
 * @property {number[] | null} taken the seats in the store, or null if we haven't read it yet
 * @property {number[]} missing seats that had been paid for, but were free when we read the store
 * @property {boolean} isCurrent whether the latest attempt to read the store has succeeded
 * @property {boolean} canOpenNew
 * @property {string[]} shopUrls
 */

/** What a seat can be, other than free. Each name is also a class in hall.css. */
const conditions = {
  sold: 'paid for',
  unpaid: 'taken but unpaid',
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
function conditionsOfSeats({ sections, seatsPerSection, charges, taken, missing }) {
  const seats = Array(sections * seatsPerSection).fill('');
  for (const seat of taken ?? []) seats[seat] = 'unpaid';

  // An order's number modulo the number of seats identifies its seat (8-box-office/orders.h).
  for (const [order, count] of Object.entries(charges)) {
    const seat = Number(order) % seats.length;
    const isFirstPayment = count === 1 && (seats[seat] === '' || seats[seat] === 'unpaid');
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
 */
function renderLegend(seats) {
  const entries = [];
  for (const [name, meaning] of Object.entries(conditions)) {
    const count = seats.filter((condition) => condition === name).length;
    if (count === 0 && name !== 'sold') continue;

    const label = `${countOf(count, 'seat')} ${meaning}`;
    entries.push(element('span', {}, element('i', { className: name }), label));
  }
  return entries;
}

/** @param {Hall} hall */
function describeReading({ taken, isCurrent }) {
  if (isCurrent) return '';
  return taken ? "The store doesn't respond, so this may be stale." : "The store hasn't been read.";
}

export function connectHall() {
  find('#new-hall').addEventListener('click', () => act('hall', 'new'));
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
  find('#sold').replaceChildren(...renderLegend(seats));
  find('#hall-reading').textContent = describeReading(hall);

  /** @type {HTMLButtonElement} */
  const button = find('#new-hall');
  button.hidden = !hall.canOpenNew;
  button.disabled = night.progress !== null || books.isRunning;

  const publicUrls = hall.shopUrls.join(' or ');
  find('#invitation').textContent = publicUrls ? `Buy yours at ${publicUrls}` : '';
}
