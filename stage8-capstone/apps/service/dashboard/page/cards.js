// Shows a card for each server, which is also the button that selects it. We update the cards in
// place, since replacing one could swallow a click or lose the keyboard's focus.

import { find, instantiate } from '../../../../../viewer/experiment/dom.js';
import { conditionOf } from './condition.js';
import { toggleSelection } from './controls.js';
import { serversOnTrail } from './purchase.js';
import { containerOf, outerBalancers } from './tiers.js';

/** @import {Server, State} from './state.js' */

/** @type {Map<string, HTMLElement>} by the name of the server */
const cards = new Map();

/**
 * Returns the distinct things that the balancers' membership lists say about a server (part 5b).
 * @param {string} name
 * @param {Server[]} servers
 */
function opinionsAbout(name, servers) {
  const opinions = new Set();
  for (const { status } of outerBalancers(servers)) {
    const opinion = status.members?.[name];
    if (opinion) opinions.add(opinion);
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

/** @param {Server} server */
function addCard(server) {
  const card = instantiate('server');
  card.id = server.name;
  find('.name', card).textContent = server.name;
  card.addEventListener('click', () => toggleSelection(server.name));

  containerOf(server)?.append(card);
  cards.set(server.name, card);
  return card;
}

/**
 * @param {HTMLElement} card
 * @param {Server} server
 * @param {Server[]} servers
 */
function updateCard(card, server, servers) {
  const { tone = '', label } = conditionOf(server, servers);
  card.dataset.tone = tone;
  card.classList.toggle('leads', server.role === 'leader');
  find('.condition', card).textContent = label;

  const { rate } = server.numbers;
  find('.rate', card).textContent = rate === undefined ? '' : `${rate}/s`;
  find('.gossip', card).textContent = describeGossip(server, servers);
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
export function showCards(state) {
  const { servers } = state;
  const trail = serversOnTrail(state);
  removeObsoleteCards(servers);

  for (const server of servers.filter(containerOf)) {
    const card = cards.get(server.name) ?? addCard(server);
    updateCard(card, server, servers);
    card.classList.toggle('on-trail', trail.includes(server));
  }
}
