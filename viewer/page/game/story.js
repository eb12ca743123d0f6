// Retells the moves of a match in words, as a text alternative to the scene and the diagram.

/** @import {Display} from '../display.js' */
/** @import {Position} from './game.js' */
/** @import {Match} from './match.js' */
import { drawFields, undrawnFields } from '../drawings/fields.js';
import { formatJson } from '../json/format.js';
import { parseJson } from '../json/parse.js';
import { shortSentence } from '../text/sentences.js';
import { element } from '../util/dom.js';
import { range } from '../util/lists.js';
import { fold, linkButton } from '../util/widgets.js';
import { eventsOfTurn } from './match.js';

const maxListedMoves = 100;

/**
 * Describes a turn's events, and the changes to its node's state.
 * @param {Match} match
 * @param {number} turnIndex
 * @param {Display} display
 */
export function storyOfTurn(match, turnIndex, display) {
  const { game } = match;
  const turn = match.turns[turnIndex];
  const { node, row } = turn.move;

  const events = eventsOfTurn(game, turn).filter((event, index) => {
    const isHidden = game.isHidden(turn.entries[index]);
    return !isHidden && event.kind !== 'durable';
  });
  const sentences = events.map((event) => shortSentence(event, display.names));

  if (row && node !== undefined) {
    const before = factsAbout(match, match.positionBefore(turnIndex), node, display);
    const after = factsAbout(match, turn.position, node, display);
    sentences.push(...after.filter((fact) => !before.includes(fact)));
  }
  return `Move ${turnIndex + 1}: ${sentences.join('. ')}.`;
}

/**
 * Returns a collapsible list of the moves. A live game can be long, so the list is filled only when
 * the reader opens it.
 * @param {Match} match
 * @param {Display} display
 * @param {(moveNumber: number) => void} inspect
 */
export function listOfMoves(match, display, inspect) {
  const list = fold('List of moves');

  const fill = () => {
    const isFilled = list.querySelector('p') !== null;
    if (!list.open || isFilled) return;

    if (match.turns.length > maxListedMoves) {
      list.append(element('p', {}, `Only the last ${maxListedMoves} moves are listed.`));
    }
    for (const index of range(match.turns.length).slice(-maxListedMoves)) {
      const link = linkButton(`inspect move ${index + 1}`, () => inspect(index + 1));
      list.append(element('p', {}, storyOfTurn(match, index, display), ' ', link));
    }
  };

  list.addEventListener('toggle', fill);
  fill();
  return list;
}

/**
 * Returns the view of a node, or null if it is down.
 * @param {Match} match
 * @param {Position} position
 * @param {number} node
 */
export function viewIn({ game }, { hosts }, node) {
  const { view } = game.table.hosts[hosts[node]];
  return view ? parseJson(view) : null;
}

/**
 * Returns a sentence about each field of the node's view.
 * @param {Match} match
 * @param {Position} position
 * @param {number} node
 * @param {Display} display
 */
function factsAbout(match, position, node, display) {
  const { nodes } = match.game;
  const view = viewIn(match, position, node);
  const drawn = drawFields([{ id: nodes[node], name: '', view }], nodes, display);

  return [
    ...undrawnFields(view, drawn).map(([name, value]) => `${name} is now ${formatJson(value)}`),
    ...drawn.map(({ title, rows }) => `${title} is now: ${rows[0].words}`),
  ];
}
