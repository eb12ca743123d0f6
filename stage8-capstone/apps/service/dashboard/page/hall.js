// The concert hall, in which a seat lights up once the payment provider has charged for it.

import { element, find, findAll } from './dom.js';

/** @import {Hall} from './state.js' */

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
 * @param {Hall} hall
 * @returns {number[]}
 */
function countChargesPerSeat({ sections, seatsPerSection, charges }) {
  const seatCount = sections * seatsPerSection;
  const counts = Array(seatCount).fill(0);

  // An order's number modulo the number of seats identifies its seat (8-box-office/orders.h).
  for (const [order, count] of Object.entries(charges)) {
    counts[Number(order) % seatCount] += count;
  }
  return counts;
}

/** @param {number[]} chargesPerSeat */
function describeSales(chargesPerSeat) {
  const sold = chargesPerSeat.filter((count) => count > 0).length;
  const oversold = chargesPerSeat.filter((count) => count > 1).length;

  const sales = `${sold} of ${chargesPerSeat.length}`;
  return oversold > 0 ? `${sales}, ${oversold} paid for twice` : sales;
}

/**
 * @param {Hall} hall
 * @param {string} shopUrl
 */
export function showHall(hall, shopUrl) {
  const picture = find('#hall');
  for (let number = picture.childElementCount; number < hall.sections; number++) {
    picture.append(createSection(number, hall.seatsPerSection, shopUrl));
  }

  const chargesPerSeat = countChargesPerSeat(hall);
  for (const [number, seat] of findAll('i', picture).entries()) {
    seat.classList.toggle('sold', chargesPerSeat[number] === 1);
    seat.classList.toggle('oversold', chargesPerSeat[number] > 1);
  }
  find('#sold').textContent = describeSales(chargesPerSeat);

  const publicUrls = hall.shopUrls.join(' or ');
  find('#invitation').textContent = publicUrls ? `Buy yours at ${publicUrls}` : '';
}
