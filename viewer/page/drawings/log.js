// Draws a log as a row of boxes, each colored by its term.

/** @import {Comparison, Drawing, Setting} from './fields.js' */
/** @import {Log} from './log_model.js' */
import { classNames, element, span } from '../util/dom.js';
import { ascending, present, range, unique } from '../util/lists.js';
import { chooseColumns, readLog, slotAt } from './log_model.js';

/** Neighboring terms get hues that are far apart on the color wheel. */
const termHues = [0, 137, 274, 51, 200, 320, 25, 235];
const defaultHue = termHues[1];

/** @type {Drawing<Log>} */
export const logDrawing = { read: readLog, draw, ruler, legend };

/**
 * @param {Log} log
 * @param {Comparison<Log>} comparison
 * @param {Setting} setting
 */
function draw(log, { old, all }, setting) {
  const columns = chooseColumns(all, setting);
  const indexes = present(columns);

  // All logs use the same hues, so we choose them for every term that any of them shows.
  const slots = all.flatMap((each) => indexes.map((index) => slotAt(each, index)));
  const hues = chooseHues(present(slots).map(({ term }) => term));

  const shapes = columns.map((index) => {
    if (index === null) return span('gap');

    const box = drawSlot(log, index, hues, setting);
    const hasChanged = JSON.stringify(slotAt(log, index)) !== JSON.stringify(slotAt(old, index));
    box.classList.toggle('changed', hasChanged);
    if (setting.options.base !== 0) box.dataset.subscript = `[${index}]`;
    return box;
  });

  const descriptions = shapes.map(({ title }) => title).filter(Boolean);
  return { words: descriptions.join('; ') || 'empty', shapes };
}

/**
 * @param {Log} log
 * @param {number} index
 * @param {Map<string, number>} hues by term
 * @param {Setting} setting
 */
function drawSlot(log, index, hues, { options, display }) {
  const slot = slotAt(log, index);
  if (!slot) return span('slot');

  const { term, text, isCommitted, isCompacted } = slot;
  const className = classNames(
    'slot box',
    isCompacted ? 'gone' : 'entry',
    isCommitted && 'committed',
    display.cited.quotes(text) && 'cited',
  );
  const label = element('small', {}, display.boxLabels.of(text));
  const box = span(className, element('b', {}, term), label);
  box.style.setProperty('--hue', String(hues.get(term) ?? defaultHue));

  const facts = [
    `index ${shownIndex(index, options.base)}`,
    term && `${options.term} ${term}`,
    text,
    isCompacted && 'compacted',
    isCommitted && !isCompacted && 'committed',
  ];
  box.title = facts.filter(Boolean).join(', ');
  return box;
}

/**
 * @param {Log[]} logs
 * @param {Setting} setting
 */
function ruler(logs, setting) {
  return chooseColumns(logs, setting).map((index) =>
    index === null ? span('gap', '…') : span('slot', shownIndex(index, setting.options.base)),
  );
}

/**
 * @param {Log[]} logs
 * @param {Setting} setting
 */
function legend(logs, { options }) {
  const notes = [
    logs.some((log) => slotAt(log, log.last)?.term) && `each box shows its ${options.term}`,
    logs.some((log) => log.committed > 0) && 'a bar means committed',
    logs.some((log) => slotAt(log, 1)?.isCompacted) && 'empty boxes are compacted',
  ];
  return present(notes).join('; ');
}

/**
 * Gives each term its usual hue, or the next free one if an earlier term has taken that.
 * @param {string[]} terms
 */
function chooseHues(terms) {
  /** @type {Map<string, number>} */
  const hues = new Map();

  for (const term of ascending(unique(terms.filter(Boolean).map(Number)))) {
    // Term 0 would be red, which suggests an error.
    const usual = Math.max(term, 1);
    const choices = range(termHues.length).map(
      (step) => termHues[(usual + step) % termHues.length],
    );

    const taken = [...hues.values()];
    hues.set(String(term), choices.find((hue) => !taken.includes(hue)) ?? choices[0]);
  }
  return hues;
}

/**
 * Converts an index to the protocol's own numbering.
 * @param {number} index counted from 1
 * @param {number} base
 */
function shownIndex(index, base = 1) {
  return String(index - 1 + base);
}
