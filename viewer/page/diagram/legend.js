// Explains the symbols and lines of the diagram.

/** @import {GlyphName} from './paint/glyphs.js' */
import { element, span } from '../util/dom.js';
import { paintGlyph } from './paint/glyphs.js';
import { Pen } from './paint/pen.js';

const sampleSize = 20;

/** @type {[GlyphName, string][]} */
const symbols = [
  ['call', 'a client calls a node'],
  ['ok', 'its result: ok'],
  ['failed', 'its result: failed'],
  ['unknown', 'its result: unknown'],
  ['start', 'a node starts'],
  ['input', 'gets an input'],
  ['emit', 'emits an output'],
  ['send', 'sends a message'],
  ['deliver', 'gets a message'],
  ['lose', 'a message is lost here'],
  ['duplicate', 'a message is duplicated'],
  ['undecodable', 'an undecodable message'],
  ['set_timer', 'sets a timer'],
  ['fire', 'a timer fires'],
  ['cancel_timer', 'cancels a timer'],
  ['persist', 'a write begins'],
  ['durable', 'the write is durable'],
  ['crash', 'crash'],
  ['restart', 'restart'],
  ['pause', 'pause begins'],
  ['resume', 'pause ends'],
  ['clock', 'a clock fault'],
  ['disk', 'a disk fault'],
  ['fail', 'a handler throws'],
  ['note', 'a note from the test'],
];

/** The classes in styles/panel.css that imitate the diagram's lines and areas. */
const samples = [
  ['solid', 'a message that arrives'],
  ['dashed', 'a message in flight at the end of the run'],
  ['hatched', 'a node is down'],
  ['yellow', 'a node is paused'],
  ['red', 'links are cut'],
  ['ring', 'the violation, or an event that explains it'],
  ['bar', 'an operation of a client'],
  ['bar open', 'an operation without a result'],
  ['effect', 'where an operation takes effect'],
  ['thin', 'a call or a result'],
];

/** Creates a list with a sample of each symbol and line. */
export function legend() {
  const list = element('ul', { class: 'legend' });

  for (const [name, meaning] of symbols) {
    const canvas = element('canvas');
    const pen = new Pen(canvas, sampleSize, sampleSize);
    paintGlyph(pen, name, { x: sampleSize / 2, y: sampleSize / 2 });
    list.append(element('li', {}, canvas, meaning));
  }

  for (const [className, meaning] of samples) {
    list.append(element('li', {}, span(`sample ${className}`), meaning));
  }
  return list;
}
