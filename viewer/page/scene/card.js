// The card that shows a node's state.

/** @import {Display} from '../display.js' */
/** @import {DrawnField, Subject} from '../drawings/fields.js' */
/** @import {Field, Json} from '../json/parse.js' */
/** @import {Role} from '../run/recording.js' */
/** @import {Child} from '../util/dom.js' */
/** @import {CardContent} from './card_content.js' */
/** @import {Party} from './tiers.js' */
import { isGame, valueOnCard } from '../display.js';
import { fieldsOfView, undrawnFields } from '../drawings/fields.js';
import { formatJson, printable, unquoted } from '../json/format.js';
import { childrenOf } from '../json/inspect.js';
import { payloadOf } from '../run/events.js';
import { clipped } from '../text/format.js';
import { tagInField } from '../text/phrases.js';
import { fittedSummary } from '../text/summaries.js';
import { element, markedIf, setChildren, span } from '../util/dom.js';

const maxValueLength = 160;
const maxOutputLength = 60;

export class Card {
  /** @type {string[]} the fields that aren't worth listing */
  hiddenFields = [];

  #heading = element('p', { class: 'heading' });
  #state = element('ul', { class: 'state' });
  #party;
  #display;
  #showsKind;

  /**
   * @param {Party} party
   * @param {Display} display
   * @param {{showsKind: boolean}} options
   */
  constructor(party, display, { showsKind }) {
    this.#party = party;
    this.#display = display;
    this.#showsKind = showsKind;

    const attributes = { class: 'card', role: 'group', 'aria-label': party.name };
    this.box = element('div', attributes, this.#heading, this.#state);
    this.box.classList.toggle('accused', display.cited.nodes.includes(Number(party.id)));
  }

  /**
   * Replaces everything on the card.
   * @param {CardContent} content
   * @param {DrawnField[]} drawn the declared fields of all nodes
   */
  show(content, drawn) {
    const { rows, diskRows, subject, listsFields, role, fault } = content;
    this.#showHeading(content);

    const details = [
      ...(subject && listsFields ? this.#fieldRows(subject, role, drawn) : []),
      ...(subject ? drawingRows(subject, drawn, this.#display) : []),
      ...this.#outputRows(content),
    ];

    // Of a node that is down, only the disk is current.
    const hasMemory = rows.length > 0 || details.length > 0;
    if (fault === 'down' && hasMemory) {
      const notice = element('li', { class: 'quiet' }, 'just before the crash:');
      setChildren(this.#state, ...diskRows, notice, ...rows, ...details);
    } else {
      setChildren(this.#state, ...rows, ...diskRows, ...details);
    }
  }

  /** @param {CardContent} content */
  #showHeading({ role, fault, subject }) {
    const { id, name, tag } = this.#party;
    const isOutsider = typeof id === 'string';

    // A role and a term may have been inferred from other fields.
    const names = fieldsOfView(subject?.view).map(([field]) => field);
    const facts = [
      { text: this.#kindText(), field: undefined },
      { text: role?.name, field: names.find((field) => field === 'role') },
      { text: role?.term, field: names.find((field) => role?.term.startsWith(`${field} `)) },
    ].filter(({ text }) => text);

    setChildren(
      this.#heading,
      element('b', {}, isOutsider ? name : tag),
      ...facts.map(({ text, field }) =>
        valueOnCard(this.#display, { field, className: 'role value' }, text),
      ),
      fault && span('fault', fault),
    );
  }

  /** Returns the node's noun, or else the name of its group, or '' if neither is worth showing. */
  #kindText() {
    const { id, kind } = this.#party;
    if (!this.#showsKind || typeof id === 'string') return '';

    const noun = this.#display.names.noun(id);
    return [noun, kind].find((text) => text !== 'node') ?? '';
  }

  /**
   * Lists the fields that appear nowhere else, highlighting those that have changed.
   * @param {Subject} subject
   * @param {Role | undefined} role
   * @param {DrawnField[]} drawn
   */
  #fieldRows({ view, before }, role, drawn) {
    const oldValues = new Map(fieldsOfView(before ?? view));
    const fields = undrawnFields(view, drawn).filter(
      (field) => !isInHeading(field, role) && !this.hiddenFields.includes(field[0]),
    );

    return fields.map(([name, value]) => {
      const text = tagInField(name, value, this.#display.names) ?? this.#shorten(valueText(value));
      const hasChanged = formatJson(value) !== formatJson(oldValues.get(name));
      const look = { field: name, className: 'value' };
      return stateRow(name, valueOnCard(this.#display, look, markedIf(text, hasChanged)));
    });
  }

  /**
   * Drops the beginning of a long text if a value that the verdict quotes would be cut off.
   * @param {string} text
   */
  #shorten(text) {
    const { cited } = this.#display;
    if (text.length <= maxValueLength || isGame(this.#display)) return text;

    const positions = cited.values.map((value) => text.indexOf(`"${value}"`));
    const start = Math.max(...positions) - maxValueLength / 2;
    return clipped(start > 0 ? `…${text.slice(start)}` : text, maxValueLength);
  }

  /** @param {CardContent} content */
  #outputRows({ outputs }) {
    if (outputs.length === 0) return [];

    const rows = outputs.map(({ event, isNew }) => {
      const text = fittedSummary(payloadOf(event), this.#display.names, maxOutputLength);
      return element('li', { class: 'output' }, markedIf(text, isNew));
    });
    return [stateRow('latest outputs'), ...rows];
  }
}

/**
 * Formats a value without its outer brackets, and without the entries of a map that are empty.
 * @param {Json} value
 */
export function valueText(value) {
  if (value.text !== undefined) return value.text === 'null' ? 'none' : value.text;

  const entries = childrenOf(value).filter(([, inner]) => inner.fields?.length !== 0);
  const text = formatJson(value.fields ? { fields: entries } : value);
  const hasBrackets = text.startsWith('{') || text.startsWith('[');
  return (hasBrackets ? text.slice(1, -1) : text) || 'none';
}

/**
 * Whether the role in the card's heading already says what the field does.
 * @param {Field} field
 * @param {Role | undefined} role
 */
function isInHeading([name, value], role) {
  if (name === 'leads') return true;
  if (!role) return false;

  const isRoleName = role.name !== '' && unquoted(value) === role.name;
  const isTerm = `${name} ${value.text}` === role.term;
  return isRoleName || isTerm;
}

/**
 * @param {Subject} subject
 * @param {DrawnField[]} drawn
 * @param {Display} display
 */
function drawingRows(subject, drawn, display) {
  return drawn.flatMap(({ name, title, rows, ruler }) => {
    const row = rows.find((each) => each.subject === subject);
    if (!row) return [];
    if (row.words === 'empty' || row.words === 'none') return stateRow(title, row.words);

    const source = display.part.fields[name].encoded_in ?? name;
    if (display.page === 'trace') row.picture.dataset.field = source;
    if (!ruler) return stateRow(title, row.picture);

    const headings = ruler.map((heading) => heading.cloneNode(true));
    const attributes = { class: 'drawing ruler', 'aria-hidden': 'true' };
    return element('li', {}, element('span', attributes, ...headings), row.picture);
  });
}

/**
 * @param {string} name
 * @param {Child} [value]
 */
function stateRow(name, value) {
  const title = printable(name).replaceAll('_', ' ');
  return element('li', {}, span('quiet', `${title} `), value);
}
