// Carries the moves of a puzzle over to the table of its correct protocol.

/** @import {Game, Turn} from '../game.js' */
import { parseMoveName } from '../move_names.js';

/**
 * Returns the names that the turns' moves have in another game.
 * @param {Turn[]} turns
 * @param {Game} other
 */
export function translateMoves(turns, other) {
  /** @type {string[]} */
  const names = [];
  for (const turn of turns) {
    const move = findSameCrash(turn, other, names) ?? turn.move;
    names.push(move.name);
  }
  return names;
}

/**
 * A crash within a handler is named by a count of effects, which may differ in the other game. We
 * therefore look for the crash that ends with the same entry.
 * @param {Turn} turn
 * @param {Game} other
 * @param {string[]} earlierNames the moves that lead up to the turn in the other game
 */
function findSameCrash({ move, entries }, other, earlierNames) {
  const { base, crash } = parseMoveName(move.name);
  if (!crash) return undefined;

  const turns = other.follow(other.start, [...earlierNames, base]);
  const completed = turns.at(earlierNames.length);
  if (!completed) return undefined;

  const candidates = other.crashesWithin(completed.move).map((variant) => variant.move);
  return candidates.find((candidate) => {
    const lastEntry = other.rowOf(candidate)?.entries.at(-1);
    return lastEntry !== undefined && other.table.entries[lastEntry].text === entries.at(-1)?.text;
  });
}
