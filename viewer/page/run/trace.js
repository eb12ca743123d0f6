// Reads a trace file, whose format runtime/trace/json_lines.h describes.

/** @import {RunEvent} from './events.js' */
import { sourceOfField } from '../json/items.js';
import { createEvent } from './events.js';

/**
 * The first line of a trace (runtime/trace/trace.h).
 * @typedef {object} TraceHead
 * @property {string} title usually the name of a test
 * @property {string} world such as "simulator", "search", "history" or "game"
 * @property {string} seed as text, since it may have 64 bits
 * @property {string} violation the verdict of a failed run, or ''
 * @property {string} kind the kind of violation: "safety", "progress", "cost", "crash" or ''
 * @property {boolean} is_timeout whether the test gave up waiting
 * @property {number[]} violation_nodes the nodes that the verdict mentions
 * @property {string[]} violation_values the strings that the verdict quotes
 * @property {number[]} witnesses the numbers of the events that show the violation
 * @property {string} setup the number of nodes, and the settings that the test has changed
 * @property {string[]} plan a description of each fault
 * @property {string} replay the command that repeats the run
 * @property {number[]} nodes
 * @property {number[]} clients
 * @property {{name: string, nodes: number[]}[]} groups
 * @property {number} end when the run ended
 */

/** @typedef {{head: TraceHead, events: RunEvent[]}} Trace */

/**
 * Creates a head, with a default for every field that isn't given.
 * @param {Partial<TraceHead>} fields
 * @returns {TraceHead}
 */
export function createHead(fields) {
  return {
    title: '',
    world: '',
    seed: '0',
    violation: '',
    kind: '',
    is_timeout: false,
    violation_nodes: [],
    violation_values: [],
    witnesses: [],
    setup: '',
    plan: [],
    replay: '',
    nodes: [],
    clients: [],
    groups: [],
    end: 0,
    ...fields,
  };
}

/**
 * Splits a trace or a history into its first line and its records. The last line counts the
 * records, and we throw if it doesn't match them, since a part of a run would be misleading.
 * @param {string} text
 * @param {'events' | 'operations'} countField the field of the last line that has the count
 */
export function splitJsonLines(text, countField) {
  const [firstLine, ...records] = text.trimEnd().split('\n');
  const lastLine = records.pop() ?? '{}';

  const expectedCount = JSON.parse(lastLine)[countField];
  if (expectedCount !== records.length) throw new Error(`its list of ${countField} is incomplete`);
  return { firstLine, records };
}

/**
 * Parses a trace, and links each event to its cause.
 * @param {string} text
 * @returns {Trace}
 */
export function readTrace(text) {
  const { firstLine, records } = splitJsonLines(text, 'events');

  // JSON.parse() would round the seed.
  const seed = sourceOfField(firstLine, 'seed') || '0';
  const head = createHead({ ...JSON.parse(firstLine), seed });

  /** @type {RunEvent[]} */
  const events = [];
  for (const source of records) {
    // Members are read from the source when they are needed (states.js).
    const { members: _, ...fields } = JSON.parse(source);
    const cause = events[fields.cause - 1] ?? null;
    events.push(createEvent({ ...fields, index: events.length, cause, source }));
  }
  return { head, events };
}
