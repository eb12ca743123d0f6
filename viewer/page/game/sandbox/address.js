// A sandbox's address holds all of its state, as in "?game=figure8&off=201#moves/fire.21.Tick".
// move_names.js takes care of the moves, and the book's scheme.js reads "scheme=dark".

import { fragmentWithMoves } from '../move_names.js';

/**
 * @typedef {object} Choice
 * @property {string} game the name of a model, or '' for the part's first one
 * @property {number} mutant the one that lacks the rule that is switched off, or 0
 */

/** @returns {Choice} */
export function choiceInAddress() {
  const query = new URLSearchParams(location.search);
  return { game: query.get('game') ?? '', mutant: Number(query.get('off')) };
}

/** @param {Choice} choice */
export function storeChoiceInAddress(choice) {
  history.replaceState(null, '', addressOf(choice) + location.hash);
}

/**
 * @param {Choice} choice
 * @param {string[]} [moves] without them, the game starts running by itself
 */
export function addressOf({ game, mutant }, moves) {
  const address = new URL(location.href);
  address.searchParams.delete('game');
  address.searchParams.delete('off');
  address.hash = moves ? fragmentWithMoves(moves) : '';

  if (game) address.searchParams.set('game', game);
  if (mutant) address.searchParams.set('off', String(mutant));
  return address.href;
}

/**
 * Returns an address that opens with the colors of this frame, which it inherits from the lesson.
 * @param {string} href
 */
export function withColorScheme(href) {
  const address = new URL(href);
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  address.searchParams.set('scheme', isDark ? 'dark' : 'light');
  return address.href;
}

/**
 * A lesson creates its frame anew on every visit, with a bare address. We therefore keep the game
 * for as long as the tab is open.
 * @param {string} href
 */
export function rememberAddress(href) {
  tabStorage()?.setItem(storageKey(), href);
}

/** Returns to the remembered address, unless the current one asks for a particular game. */
export function restoreAddress() {
  const href = tabStorage()?.getItem(storageKey());
  if (href && !location.search && !location.hash) history.replaceState(null, '', href);
}

/** Several pages can show one sandbox, and each has a game of its own. */
function storageKey() {
  const page = window.frameElement?.ownerDocument.location?.pathname ?? '';
  return `${location.pathname} in ${page}`;
}

/** Returns null if the reader's browser forbids storage. */
function tabStorage() {
  try {
    return sessionStorage;
  } catch {
    return null;
  }
}
