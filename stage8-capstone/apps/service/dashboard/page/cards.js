// Shows a card for each server. We update the cards in place, since replacing one could swallow a
// click.

import { act } from './actions.js';
import { conditionOf } from './condition.js';
import { find, instantiate } from './dom.js';
import { createFaultButtons, updateFaultButtons } from './faults.js';
import { formatDuration } from './format.js';
import { sectionOf } from './tiers.js';

/** @import {Server, State} from './state.js' */

/** @type {Map<string, HTMLElement>} by the name of the server */
const cards = new Map();

/** @param {Server} server */
function describeLatency({ numbers: { p50, p99 } }) {
  if (p50 === undefined || p99 === undefined) return '';
  return `p50 ${formatDuration(p50)} · p99 ${formatDuration(p99)}`;
}

/** @param {Server} server */
function describeRequests({ tier, numbers: { rate, inProgress, failures } }) {
  if (rate === undefined) return '';

  // An application server reports only the work of its cores, not what became of the requests.
  if (tier === 'servers') return `${inProgress} in progress`;
  return `${inProgress} in progress, ${failures} failed`;
}

/**
 * Returns the distinct things that the balancers' membership lists say about a server (part 5b).
 * @param {string} name
 * @param {Server[]} servers
 */
function opinionsAbout(name, servers) {
  const opinions = new Set();
  for (const { balances, status } of servers) {
    const opinion = status.members?.[name];
    if (balances && opinion) opinions.add(opinion);
  }
  return [...opinions].sort();
}

/**
 * @param {Server} server
 * @param {Server[]} servers
 */
function describeGossip({ name, tier, status: { audience } }, servers) {
  if (tier !== 'frontends') return '';

  const facts = [];
  const opinions = opinionsAbout(name, servers);
  if (opinions.length > 0) facts.push(`SWIM: ${opinions.join(' or ')}`);

  // The frontends count their audience with the CRDTs of parts 7a and 7b.
  if (audience) {
    facts.push(`${audience.views.toLocaleString('en-US')} views`, `${audience.watchers} watching`);
  }
  return facts.join(' · ');
}

/**
 * @param {Server} server
 * @param {string[]} algorithms
 */
function createCard(server, algorithms) {
  const card = instantiate('card');
  card.id = server.name;
  find('[data-is=name]', card).textContent = server.name;
  find('.buttons', card).append(...createFaultButtons());

  /** @type {HTMLSelectElement} */
  const menu = find('select', card);
  if (server.algorithm) {
    menu.append(...algorithms.map((name) => new Option(name)));
    menu.addEventListener('change', () => act('algorithm', server.name, menu.value));
  } else {
    menu.remove();
  }
  return card;
}

/**
 * @param {HTMLElement} card
 * @param {Server} server
 * @param {Server[]} servers
 */
function updateCard(card, server, servers) {
  const { style, label } = conditionOf(server, servers);
  card.className = style ? `card ${style}` : 'card';
  card.title = describeRequests(server);
  find('[data-is=condition]', card).textContent = label;

  const { rate } = server.numbers;
  find('.rate', card).hidden = rate === undefined;
  find('[data-is=rate]', card).textContent = String(rate ?? '');
  find('[data-is=waits]', card).textContent = describeLatency(server);
  find('[data-is=gossip]', card).textContent = describeGossip(server, servers);

  // While the menu has the focus, the user may be choosing from it.
  const menu = card.querySelector('select');
  if (menu && menu !== document.activeElement) menu.value = server.algorithm;

  updateFaultButtons(find('.buttons', card), server);
}

/** @param {Server[]} servers */
function removeObsoleteCards(servers) {
  const names = new Set(servers.map((server) => server.name));
  for (const [name, card] of cards) {
    if (names.has(name)) continue;
    card.remove();
    cards.delete(name);
  }
}

/** @param {State} state */
export function showCards({ servers, algorithms }) {
  removeObsoleteCards(servers);

  for (const server of servers) {
    const section = sectionOf(server);
    if (!section) continue;

    let card = cards.get(server.name);
    if (!card) {
      card = createCard(server, algorithms);
      cards.set(server.name, card);
      section.append(card);
    }
    updateCard(card, server, servers);
  }
}
