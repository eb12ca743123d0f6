// Shows where the correct protocol behaves differently when it is given a puzzle's winning moves.

/** @import {Display} from '../../display.js' */
/** @import {Json} from '../../json/parse.js' */
/** @import {Game, Turn} from '../game.js' */
/** @import {Match} from '../match.js' */
import { captionedTable, drawFields, fieldTable, undrawnFields } from '../../drawings/fields.js';
import { formatJson } from '../../json/format.js';
import { childrenOf } from '../../json/inspect.js';
import { parseJson } from '../../json/parse.js';
import { bareSentence, effectClause } from '../../text/sentences.js';
import { element } from '../../util/dom.js';
import { unique } from '../../util/lists.js';
import { viewIn } from '../story.js';
import { eventOfEntry } from '../table.js';

/**
 * @template T
 * @typedef {{buggy: T, correct: T}} Pair
 */

const sideNames = { buggy: 'with the mistake', correct: 'correct' };
const maxShownMoves = 2;

/**
 * Shows the first moves whose results differ, and the first one that is no longer possible.
 * @param {Pair<Match>} matches
 * @param {Display} display
 */
export function describeDivergence(matches, display) {
  const sections = divergentMoves(matches, display).slice(0, maxShownMoves);
  return [...sections.flat(), impossibleMoveNotice(matches, display)];
}

/**
 * Returns a heading and the tables of differences for each move that has some.
 * @param {Pair<Match>} matches
 * @param {Display} display
 */
function divergentMoves(matches, display) {
  const sections = [];

  // A difference in a node's state persists, but deserves to be reported only once.
  const reported = new Set();
  for (const [index, turn] of matches.correct.turns.entries()) {
    /** @param {HTMLElement} table */
    const keyOf = (table) => `${turn.move.node} ${table.outerHTML}`;

    const all = [...stateTables(matches, index, display), ...effectTables(matches, index, display)];
    const tables = all.filter((table) => !reported.has(keyOf(table)));
    if (tables.length === 0) continue;
    for (const table of tables) reported.add(keyOf(table));

    const heading = element('h2', {}, `Move ${index + 1}: ${describeTurn(turn, display)}`);
    sections.push([heading, element('div', { class: 'sides' }, ...tables)]);
  }
  return sections;
}

/**
 * Returns null if the correct protocol allows all of the moves.
 * @param {Pair<Match>} matches
 * @param {Display} display
 */
function impossibleMoveNotice({ buggy, correct }, display) {
  const index = correct.turns.length;
  const turn = buggy.turns.at(index);
  if (!turn) return null;

  const description = describeTurn(turn, display);
  return element('p', {}, `Move ${index + 1} is no longer possible: ${description}.`);
}

/**
 * Compares the state of the turn's node afterward.
 * @param {Pair<Match>} matches
 * @param {number} index the turn
 * @param {Display} display
 */
function stateTables(matches, index, display) {
  const { nodes } = matches.buggy.game;
  const { node = 0 } = matches.buggy.turns[index].move;
  const views = mapPair(matches, (match) => viewIn(match, match.turns[index].position, node));

  const subjects = [
    { id: nodes[node], name: sideNames.buggy, view: views.buggy, before: views.correct },
    { id: nodes[node], name: sideNames.correct, view: views.correct, before: views.buggy },
  ];
  const drawn = drawFields(subjects, nodes, display);
  const differingDrawings = drawn.filter(({ rows }) => rows[0].words !== rows.at(1)?.words);

  const otherFields = mapPair(views, (view) => ({ fields: undrawnFields(view, drawn) }));
  return [
    ...differingDrawings.map(fieldTable),
    ...differences(otherFields).map(({ path, texts }) => pairTable(path, texts)),
  ];
}

/**
 * Matches the effects by what they do, and compares their contents.
 * @param {Pair<Match>} matches
 * @param {number} index the turn
 * @param {Display} display
 */
function effectTables(matches, index, display) {
  const effects = mapPair(matches, ({ game, turns }) =>
    visibleEffects(game, turns[index], display),
  );
  const clauses = unique([...effects.buggy.keys(), ...effects.correct.keys()]);

  const tables = clauses.flatMap((clause) => {
    const contents = mapPair(effects, (side) => side.get(clause));
    const texts = compareContents(contents);
    return texts ? [pairTable(clause, texts)] : [];
  });
  if (tables.length > 0) return tables;

  const orders = mapPair(effects, (side) => [...side.keys()].join(', then '));
  return orders.buggy === orders.correct ? [] : [pairTable('the order of effects', orders)];
}

/**
 * Says how one effect differs between the protocols, or returns null if it doesn't.
 * @param {Pair<Json | undefined>} contents undefined for a protocol that doesn't have the effect
 * @returns {Pair<string> | null}
 */
function compareContents(contents) {
  if (!contents.buggy || !contents.correct) {
    return mapPair(contents, (content) => (content ? 'yes' : 'no'));
  }

  const fields = differences(contents);
  if (fields.length === 0) return null;

  /** @param {'buggy' | 'correct'} side */
  const listFields = (side) => fields.map(({ path, texts }) => `${path} ${texts[side]}`).join(', ');
  return { buggy: listFields('buggy'), correct: listFields('correct') };
}

/**
 * Maps the description of each effect to its content. Writes matter only if nodes can crash.
 * @param {Game} game
 * @param {Turn} turn
 * @param {Display} display
 */
function visibleEffects(game, { entries }, { names }) {
  const [, ...effects] = entries;
  const visible = effects.filter(
    (entry) => !game.isHidden(entry) && (entry.kind !== 'durable' || game.hasCrashes),
  );

  return new Map(
    visible.map((entry) => [
      effectClause(eventOfEntry(entry), names),
      parseJson(entry.content || '{}'),
    ]),
  );
}

/**
 * Returns the innermost fields in which two values differ.
 * @param {Pair<Json | undefined>} values
 * @param {string} path such as "log.2.term"
 * @returns {{path: string, texts: Pair<string>}[]}
 */
function differences(values, path = '') {
  const texts = mapPair(values, (value) => formatJson(value) || 'none');
  if (texts.buggy === texts.correct) return [];

  const children = mapPair(values, (value) => new Map(childrenOf(value)));
  if (children.buggy.size === 0 || children.correct.size === 0) return [{ path, texts }];

  const names = unique([...children.buggy.keys(), ...children.correct.keys()]);
  return names.flatMap((name) => {
    const inner = mapPair(children, (side) => side.get(name));
    return differences(inner, path ? `${path}.${name}` : name);
  });
}

/**
 * @param {string} title
 * @param {Pair<string>} texts
 */
function pairTable(title, { buggy, correct }) {
  return captionedTable(title, '', [
    [sideNames.buggy, buggy],
    [sideNames.correct, element('mark', {}, correct)],
  ]);
}

/**
 * @param {Turn} turn
 * @param {Display} display
 */
function describeTurn({ entries }, { names }) {
  return bareSentence(eventOfEntry(entries[0]), names);
}

/**
 * @template T, U
 * @param {Pair<T>} pair
 * @param {(side: T) => U} transform
 * @returns {Pair<U>}
 */
function mapPair({ buggy, correct }, transform) {
  return { buggy: transform(buggy), correct: transform(correct) };
}
