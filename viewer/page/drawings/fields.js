// Draws the fields of a view that the part has declared in its drawings.json (docs/learn/viewer.md).

/** @import {Display} from '../display.js' */
/** @import {Field, Json} from '../json/parse.js' */
import { findField } from '../json/inspect.js';
import { element, span } from '../util/dom.js';
import { present } from '../util/lists.js';
import { logDrawing } from './log.js';
import { membersDrawing } from './members.js';
import { queueDrawing } from './queue.js';
import { ringDrawing } from './ring.js';
import { vectorDrawing } from './vector.js';

/**
 * The declaration of one field, which docs/learn/viewer.md describes.
 * @typedef {object} DrawingOptions
 * @property {'log' | 'members' | 'ring' | 'queue' | 'vector'} as
 * @property {string} [title]
 * @property {string} [term] log: the field of an entry that determines its color
 * @property {string} [text] log: the field of an entry that labels its box
 * @property {string} [index] log: the field of an entry that holds its index
 * @property {string} [first] log: the field of the view that holds the first index
 * @property {string} [committed] log: the field of the view that holds the commit index
 * @property {number} [base] log: the lowest possible index, by default 1
 * @property {string} [status] members: the field of each member to show
 * @property {boolean} [majority] members: whether to show the size of a majority
 * @property {string} [encoded_in] members: the log whose entries encode the members
 * @property {number[]} [in_puzzles] members: the initial members in a puzzle
 * @property {number} [size] ring: the number of positions
 */

/**
 * A node at one moment.
 * @typedef {object} Subject
 * @property {number} id
 * @property {string} name
 * @property {Json | null} view
 * @property {Json | null} [before] whatever differs from this view is outlined
 * @property {string} [members] the node's variables as JSON, if they are known
 * @property {string} [membersBefore]
 */

/**
 * What a drawing needs to know apart from the views. `nodes` has all ids in the run.
 * @typedef {{options: DrawingOptions, nodes: number[], display: Display}} Setting
 */

/**
 * @template Data
 * @typedef {object} Comparison
 * @property {Data} old the same node's data in `before`
 * @property {Data[]} all every node's data, so that the drawings can line up
 * @property {number} id the node
 */

/** @typedef {{words: string, shapes: (Node | string)[]}} Picture `words` is a text alternative */

/**
 * One kind of drawing.
 * @template Data
 * @typedef {object} Drawing
 * @property {(field: Json | undefined, view: Json, setting: Setting, members: string) => Data | null}
 *   read returns null if the field has the wrong shape
 * @property {(data: Data, comparison: Comparison<Data>, setting: Setting) => Picture} draw
 * @property {(all: Data[], setting: Setting) => HTMLElement[]} [ruler] the headings of the columns
 * @property {(all: Data[], setting: Setting) => string} [legend]
 */

/**
 * @typedef {object} DrawnField
 * @property {string} name
 * @property {string} title
 * @property {{subject: Subject, words: string, picture: HTMLElement}[]} rows
 * @property {string[]} covers the fields of the view that need no other display
 * @property {HTMLElement[] | undefined} ruler
 * @property {string} legend
 */

/** @type {Record<DrawingOptions['as'], Drawing<any>>} */
const drawings = {
  log: logDrawing,
  members: membersDrawing,
  ring: ringDrawing,
  queue: queueDrawing,
  vector: vectorDrawing,
};

/**
 * Draws each declared field that at least one of the subjects has.
 * @param {Subject[]} subjects
 * @param {number[]} nodes all ids in the run
 * @param {Display} display
 */
export function drawFields(subjects, nodes, display) {
  const drawn = Object.entries(display.part.fields).map(([name, options]) =>
    drawField(name, subjects, { options, nodes, display }),
  );
  return drawn.filter(({ rows }) => rows.length > 0);
}

/**
 * @param {string} name
 * @param {Subject[]} subjects
 * @param {Setting} setting
 * @returns {DrawnField}
 */
function drawField(name, subjects, setting) {
  const { options } = setting;
  const drawing = drawings[options.as];
  /** @param {Json | null | undefined} view */
  const read = (view, members = '') =>
    view ? drawing.read(findField(view, name), view, setting, members) : null;

  const readings = subjects.map((subject) => ({
    subject,
    data: read(subject.view, subject.members),
  }));
  const drawable = readings.filter(({ data }) => data !== null);
  const all = drawable.map(({ data }) => data);

  const rows = drawable.map(({ subject, data }) => {
    const old = read(subject.before, subject.membersBefore) ?? data;
    const { words, shapes } = drawing.draw(data, { old, all, id: subject.id }, setting);
    const attributes = { class: 'drawing', role: 'img', 'aria-label': words };
    return { subject, words, picture: element('span', attributes, ...shapes) };
  });

  return {
    name,
    title: options.title ?? name,
    rows,
    covers: present([name, options.first, options.committed]),
    ruler: drawing.ruler?.(all, setting),
    legend: drawing.legend?.(all, setting) ?? '',
  };
}

/**
 * Returns the fields of a view, with those of a nested `status` or `log` object among them.
 * @param {Json | null | undefined} view
 * @returns {Field[]}
 */
export function fieldsOfView(view) {
  if (!view) return [];
  if (!view.fields) return [['state', view]];

  return view.fields.flatMap((field) => {
    const [name, { fields }] = field;
    return fields && ['status', 'log'].includes(name) ? fields : [field];
  });
}

/**
 * Returns the fields of a view that none of the drawings covers.
 * @param {Json | null} view
 * @param {DrawnField[]} drawn
 */
export function undrawnFields(view, drawn) {
  const covered = drawn.flatMap(({ covers }) => covers);
  return fieldsOfView(view).filter(([name]) => !covered.includes(name));
}

/**
 * Lays out a drawn field as a table with one row for each subject.
 * @param {DrawnField} field
 */
export function fieldTable({ title, rows, ruler, legend }) {
  /** @type {[string, Node][]} */
  const cells = rows.map(({ subject, picture }) => [subject.name, picture]);
  if (ruler) {
    const headings = ruler.length > 0 ? ruler : ['no entries yet'];
    cells.unshift(['index', span('drawing quiet', ...headings)]);
  }
  return captionedTable(title, legend, cells);
}

/**
 * Creates a table with a name and a content in each row.
 * @param {string} title
 * @param {string} legend
 * @param {[name: string, content: Node | string][]} cells
 */
export function captionedTable(title, legend, cells) {
  const note = element('small', { class: 'quiet' }, legend);
  const caption = element('caption', {}, element('b', {}, title), ' ', note);
  const rows = cells.map(([name, content]) =>
    element('tr', {}, element('th', { scope: 'row' }, name), element('td', {}, content)),
  );
  return element('table', { class: 'drawn' }, caption, ...rows);
}
