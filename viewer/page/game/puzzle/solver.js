// Recognizes a won puzzle, and finds the way to a win.

/** @import {Game, Position} from '../game.js' */
/** @import {PuzzleTable} from '../table.js' */
import { ascending } from '../../util/lists.js';

/** @typedef {Game<PuzzleTable>} Puzzle */

/**
 * The first move toward a win, or whether a win is impossible or beyond the search's limit.
 * @typedef {{outcome: 'won', move: string} | {outcome: 'lost' | 'unknown'}} Prospect
 */

const maxPositionsForHint = 30_000;

/**
 * Returns what the player has achieved, or '' if she hasn't won. We walk the decision diagram that
 * tools/maintainer/puzzles/verdicts.h describes.
 * @param {Puzzle} puzzle
 * @param {Position} position
 */
export function verdictOf({ table }, position) {
  const { branches, words } = table.verdicts;

  // The root comes last. Each node's state selects a branch, and the last one selects the words.
  let next = branches.length - 1;
  for (const host of position.hosts) {
    const { look = 0 } = table.hosts[host];
    next = branches[next][look];
  }
  return words[next];
}

/**
 * Makes the named moves, up to the first one that is impossible or wins.
 * @param {Puzzle} puzzle
 * @param {Position} start
 * @param {string[]} names
 */
export function followUntilWon(puzzle, start, names) {
  const turns = puzzle.follow(start, names);
  const winning = turns.findIndex(({ position }) => verdictOf(puzzle, position) !== '');
  return winning < 0 ? turns : turns.slice(0, winning + 1);
}

/**
 * Suggests the next move of the known solution if that still wins, and otherwise searches.
 * @param {Puzzle} puzzle
 * @param {Position} position
 * @param {string[]} made the moves so far
 * @returns {Prospect}
 */
export function suggestMove(puzzle, position, made) {
  const remaining = [...(puzzle.table.solution ?? [])];
  for (const name of made) {
    const index = remaining.indexOf(name);
    if (index >= 0) remaining.splice(index, 1);
  }

  const end = followUntilWon(puzzle, position, remaining).at(-1);
  if (end && verdictOf(puzzle, end.position)) return { outcome: 'won', move: remaining[0] };
  return searchWin(puzzle, position, maxPositionsForHint);
}

/**
 * Searches breadth first, and thus finds the first move of a shortest win.
 * @param {Puzzle} puzzle
 * @param {Position} start
 * @param {number} maxPositions
 * @returns {Prospect}
 */
export function searchWin(puzzle, start, maxPositions) {
  const seen = new Set([keyOf(start)]);
  const queue = [{ position: start, firstMove: '' }];

  for (const { position, firstMove } of queue) {
    if (queue.length > maxPositions) return { outcome: 'unknown' };

    for (const turn of usefulTurns(puzzle, position)) {
      const move = firstMove || turn.move.name;
      if (verdictOf(puzzle, turn.position)) return { outcome: 'won', move };

      const key = keyOf(turn.position);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push({ position: turn.position, firstMove: move });
    }
  }
  return { outcome: 'lost' };
}

/**
 * Makes every move that may lead to a win. Losing a message never does, since the message can just
 * as well stay in flight.
 * @param {Puzzle} puzzle
 * @param {Position} position
 */
function usefulTurns(puzzle, position) {
  const flight = position.flight.filter((packet) => !puzzle.isHidden(packet));
  const visible = { ...position, flight };

  const plain = puzzle.moves(visible).filter(({ verb }) => verb !== 'lose');
  const all = plain.flatMap((move) => {
    const crashes = puzzle.crashesWithin(move).map((crash) => crash.move);
    return [move, ...crashes];
  });

  const affordable = all.filter((move) => puzzle.canAfford(visible, move));
  return affordable.map((move) => puzzle.make(visible, move));
}

/**
 * Positions that differ only in the order of their packets have the same key.
 * @param {Position} position
 */
function keyOf({ hosts, flight, budgetsLeft }) {
  const messages = ascending(flight.map(({ message }) => message));
  return [hosts, budgetsLeft, messages].join(' ');
}
