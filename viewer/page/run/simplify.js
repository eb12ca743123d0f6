// Graders choose awkward ids and pad their commands, to catch solutions that can't handle either.
// Such details rarely help to explain a failure, so its page replaces them consistently, says that
// it has done so, and links to the exact run. Exports are never simplified.

/** @import {RunEvent} from './events.js' */
/** @import {RunData} from './recording.js' */
/** @import {Trace, TraceHead} from './trace.js' */
import { stringLiteral } from '../json/parse.js';
import { idText, isHexadecimal } from '../text/names.js';
import { ascending, unique } from '../util/lists.js';

const maxSimpleId = 99;

/** Matches a string in JSON, along with the colon that follows if it is the name of a field. */
const stringOrName = new RegExp(`(${stringLiteral.source})(:?)`, 'g');

const quotedText = /"([^"\n]*)"/g;

/** Matches a value such as "command 3 xxxxx", and captures what precedes the padding. */
const paddedValue = /^(.*\d) x+$/;

export class Simplifier {
  /** @type {Map<number, number>} */
  #aliases;
  /** @type {Map<string, string>} each padded value, with its plain form */
  #plainValues;

  /** @param {Trace} trace */
  constructor(trace) {
    this.#aliases = chooseAliases([...trace.head.nodes, ...trace.head.clients]);
    this.#plainValues = choosePlainValues(trace);
  }

  /** Describes each kind of change, in a clause that follows "On this page, ". */
  get notes() {
    const notes = [...this.#aliases].map(([id, alias]) => `node ${alias} stands for ${idText(id)}`);
    if (this.#plainValues.size > 0) notes.push('values lose their padding of x’s');
    return notes;
  }

  /**
   * Simplifies a run in place.
   * @param {Trace} trace
   * @param {Pick<RunData, 'outages' | 'roles' | 'timers' | 'explanation'>} data
   */
  apply({ head, events }, { outages, roles, timers, explanation = [] }) {
    if (this.notes.length === 0) return;

    this.#simplifyHead(head);
    for (const event of events) this.#simplifyEvent(event);
    for (const finding of explanation) finding.text = this.#simplifyProse(finding.text);
    for (const interval of [...outages, ...roles, ...timers]) {
      interval.node = this.#aliasOf(interval.node);
    }
  }

  /** @param {TraceHead} head */
  #simplifyHead(head) {
    for (const owner of [head, ...head.groups]) {
      owner.nodes = owner.nodes.map((id) => this.#aliasOf(id));
    }
    head.clients = head.clients.map((id) => this.#aliasOf(id));
    head.plan = head.plan.map((fault) => this.#withAliases(fault));

    head.violation = this.#simplifyProse(head.violation);
    head.violation_nodes = head.violation_nodes.map((id) => this.#aliasOf(id));
    head.violation_values = head.violation_values.map((value) => this.#plainValue(value));
  }

  /** @param {RunEvent} event */
  #simplifyEvent(event) {
    event.node = this.#aliasOf(event.node);
    event.peer = this.#aliasOf(event.peer);
    event.text = this.#withAliases(event.text);

    // We edit the source, because parsing it and printing it again would round large numbers.
    event.source = event.source.replace(stringOrName, (_, literal, colon) => {
      const isName = colon !== '';
      return this.#simplifyLiteral(literal, { isName }) + colon;
    });

    const { content, state } = JSON.parse(event.source);
    event.content = content;
    event.state = state;
  }

  /**
   * Returns the JSON that replaces a string. An alias becomes a number, unless it names a field.
   * @param {string} literal
   * @param {{isName: boolean}} place
   */
  #simplifyLiteral(literal, { isName }) {
    const string = JSON.parse(literal);

    const alias = string.startsWith('0x') ? this.#aliases.get(Number(string)) : undefined;
    if (alias !== undefined) return isName ? `"${alias}"` : String(alias);

    // Among the members, the key of a map is JSON in brackets.
    const isKey = isName && string.startsWith('[');
    const plain = isKey ? this.#simplifyProse(string) : this.#plainValue(string);
    return plain === string ? literal : JSON.stringify(plain);
  }

  /** @param {number} id */
  #aliasOf(id) {
    return this.#aliases.get(id) ?? id;
  }

  /** @param {string} value */
  #plainValue(value) {
    return this.#plainValues.get(value) ?? value;
  }

  /** @param {string} text */
  #simplifyProse(text) {
    const plain = text.replace(quotedText, (literal, inner) => {
      const alias = inner.startsWith('0x') ? this.#aliases.get(Number(inner)) : undefined;
      if (alias !== undefined) return String(alias);
      return this.#plainValues.has(inner) ? `"${this.#plainValue(inner)}"` : literal;
    });
    return this.#withAliases(plain);
  }

  /** @param {string} text */
  #withAliases(text) {
    let result = text;
    for (const [id, alias] of this.#aliases) result = result.replaceAll(idText(id), String(alias));
    return result;
  }
}

/**
 * Numbers the ids that reports print in hexadecimal, keeping them in order after the simple ones.
 * @param {number[]} ids
 */
function chooseAliases(ids) {
  const aliases = new Map();
  let alias = Math.max(0, ...ids.filter((id) => id <= maxSimpleId)) + 1;

  for (const id of ascending(unique(ids.filter(isHexadecimal)))) {
    while (ids.includes(alias)) alias += 1;
    aliases.set(id, alias);
    alias += 1;
  }
  return aliases;
}

/**
 * Maps each padded value to its plain form, unless the padding might matter. It does if the
 * failure is about sizes, or if two values differ in nothing else.
 * @param {Trace} trace
 */
function choosePlainValues({ head, events }) {
  const strings = new Set(events.flatMap(({ content, state }) => stringsIn([content, state])));

  /** @type {Map<string, string>} */
  const plainValues = new Map();
  for (const string of strings) {
    const plain = string.match(paddedValue)?.[1];
    if (plain !== undefined) plainValues.set(string, plain);
  }

  const simplified = new Set([...strings].map((string) => plainValues.get(string) ?? string));
  const areAmbiguous = simplified.size < strings.size;
  const mayBeAboutSizes = head.kind === 'cost';
  if (areAmbiguous || mayBeAboutSizes) plainValues.clear();
  return plainValues;
}

/**
 * @param {unknown} value
 * @returns {string[]}
 */
function stringsIn(value) {
  if (typeof value === 'string') return [value];
  return value && typeof value === 'object' ? Object.values(value).flatMap(stringsIn) : [];
}
