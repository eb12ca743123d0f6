// Offers to change how the last move ends: with a crash in the middle of its handler, or with other
// random numbers.

/** @import {Display} from '../display.js' */
/** @import {Game, Move, Position} from './game.js' */
/** @import {Match} from './match.js' */
import { effectClause } from '../text/sentences.js';
import { element } from '../util/dom.js';
import { MoveButtons } from './move_buttons.js';
import { parseMoveName, withNextDraw } from './move_names.js';
import { eventOfEntry } from './table.js';

/**
 * Returns a button for each other ending, or null if there is none.
 * @param {Match} match
 * @param {Display} display
 * @param {(name: string) => unknown} replaceLastMove
 */
export function otherEndings(match, display, replaceLastMove) {
  const { game, turns } = match;
  const made = turns.at(-1)?.move;
  if (!made?.row || made.node === undefined) return null;

  const id = game.nodes[made.node];
  const tag = display.names.tag(id);
  const before = match.positionBefore(turns.length - 1);
  const buttons = new MoveButtons(match, display, ({ name }) => replaceLastMove(name), before);

  const crashes = game.isForbidden(`crash.${id}`) ? [] : possibleCrashes(game, before, made);
  const choices = crashes.map(({ move, prevented }) => {
    const effect = effectClause(eventOfEntry(prevented), display.names);
    return buttons.create(move, `${tag} crashes before ${effect}`);
  });

  if (game.table.rows[made.row].has_drawn) {
    const redrawn = { ...made, name: withNextDraw(made.name) };
    choices.push(buttons.create(redrawn, `${tag} draws other random numbers`));
  }

  if (choices.length === 0) return null;
  return element('div', { class: 'ways' }, 'You can change how the last move ends: ', ...choices);
}

/**
 * The player may have chosen a crash already and now want a different one, so we start from the
 * move without its crash.
 * @param {Game} game
 * @param {Position} before
 * @param {Move} made
 */
function possibleCrashes(game, before, made) {
  const { time, base, variation } = parseMoveName(made.name);
  const completed = game.findMove(before, time + base + variation);
  return completed ? game.crashesWithin(completed) : [];
}
