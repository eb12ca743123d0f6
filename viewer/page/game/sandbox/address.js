// A sandbox's address holds all of its state, as in "?game=figure8&off=201#moves/fire.21.Tick".
// move_names.js takes care of the moves.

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
  address.search = '';
  address.hash = moves ? fragmentWithMoves(moves) : '';

  if (game) address.searchParams.set('game', game);
  if (mutant) address.searchParams.set('off', String(mutant));
  return address.href;
}
