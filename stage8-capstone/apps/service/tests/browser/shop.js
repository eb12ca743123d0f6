// Visits the shop as the browser's customer. visit.cc serves its pages under /shop/.

import { waitUntil } from '../../../../../runtime/http/tests/steps.js';

/** The customer whom the test's first purchase has put into the browser's cookie. */
export const customer = '1';

/**
 * @param {number} section
 * @param {RequestInit} [request]
 */
export async function visitShop(section, request = {}) {
  const response = await fetch(`/shop/?section=${section}`, request);
  return new DOMParser().parseFromString(await response.text(), 'text/html');
}

/**
 * Orders a seat in section 0, where the crowd buys none, and returns what the shop says.
 * @param {number} seat
 */
export async function order(seat) {
  const body = new URLSearchParams({ seat: String(seat), customer });
  const page = await visitShop(0, { method: 'POST', body });
  return page.querySelector('[role=status]')?.textContent ?? '';
}

/** @param {number} seat */
export async function buy(seat) {
  await waitUntil(async () => (await order(seat)).includes(`Seat ${seat} is yours`));
}
