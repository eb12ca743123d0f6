// Reads and operates the dashboard for the test in dashboard.js.

import { expect, waitUntil } from '../../../../../runtime/http/tests/steps.js';
import { find } from '../../../../../viewer/experiment/dom.js';

/** @type {Map<string, string>} the latest button that we have pressed, by server */
export const lastPressed = new Map();

/**
 * Returns the text of an element, or an empty string if it doesn't exist yet.
 * @param {string} id
 */
export function textOf(id) {
  return document.getElementById(id)?.textContent ?? '';
}

/**
 * @param {string} id
 * @param {string} phrase
 */
export function shows(id, phrase) {
  return textOf(id).includes(phrase);
}

/**
 * Returns the requests per second that a server's card shows.
 * @param {string} server
 */
export function rateOf(server) {
  return Number.parseInt(document.querySelector(`#${server} .rate`)?.textContent ?? '', 10);
}

/**
 * Returns "good", "warn", "bad" or the like for a card or the verdict.
 * @param {string} id
 */
export function toneOf(id) {
  return document.getElementById(id)?.dataset.tone;
}

/** @param {string} server */
export function select(server) {
  const card = find(`#${server}`);
  if (card.getAttribute('aria-expanded') === 'false') card.click();
}

/**
 * @param {string} server
 * @param {string} action
 */
export function press(server, action) {
  select(server);

  const button = find(`#controls [data-action=${action}]`);
  expect(button.checkVisibility(), `${server} doesn't offer to ${action}`);
  lastPressed.set(server, action);
  button.click();
}

/** Returns the name and term on the Raft card of the leader that a majority confirms, if any. */
export function raftLeader() {
  const [, name, term] = textOf('consensus').match(/^(\S+) leads term (\d+)/) ?? [];
  if (!name) return undefined;

  const heading = find(`#raft [aria-label=${name}] .heading`).textContent;
  expect(heading === `${name}leaderterm ${term}`, `the leader's card says "${heading}"`);
  return { name, term: Number(term) };
}

/** @param {string} server */
export function isShownDown(server) {
  return find(`#${server} .condition`).textContent?.startsWith('down') ?? false;
}

/**
 * Kills servers, and waits until the page shows that.
 * @param {...string} servers
 */
export async function kill(...servers) {
  for (const server of servers) press(server, 'kill');
  await waitUntil(() => servers.every(isShownDown));
}

/**
 * Restarts servers, and waits until the page shows that.
 * @param {...string} servers
 */
export async function restart(...servers) {
  for (const server of servers) press(server, 'start');
  await waitUntil(() => !servers.some(isShownDown));
  for (const server of servers) lastPressed.delete(server);
}

/** Waits until the page has shown a state that it requested after this call. */
export async function nextUpdate() {
  // Every update draws the ring anew, but the first one might have been on its way already.
  for (let update = 0; update < 2; update++) {
    const ring = find('#ring circle');
    await waitUntil(() => !ring.isConnected);
  }
}

/** Kills the dashboard, and waits until the page shows what its successor reports. */
export async function restartDashboard() {
  // The first dashboard dies before it can respond.
  await fetch('/kill/dashboard', { method: 'POST' });
  await nextUpdate();
}
