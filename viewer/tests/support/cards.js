// Helps to test that a part's cards are true in runs other than its tour. Such runs should have only
// the inputs, outputs and faults that every solution shares.

/** @import {Display} from '../../page/display.js' */
/** @import {RunEvent} from '../../page/run/events.js' */
/** @import {Rows} from '../../page/topics/rows.js' */
import { EventLog } from '../../page/run/event_log.js';
import { createEvent } from '../../page/run/events.js';
import { Moment } from '../../page/topics/moment.js';
import { present } from '../../page/util/lists.js';

/**
 * Returns the end of a run, as one node sees it.
 * @param {Display} display
 * @param {number[]} nodes the first of them is the one whose view we take
 * @param {Partial<RunEvent>[]} events
 */
export function endOf(display, nodes, events) {
  const log = new EventLog(nodes);
  for (const [index, event] of events.entries()) log.append(createEvent({ ...event, index }));
  return new Moment(log, display, events.length - 1, nodes[0]);
}

/** @param {Rows | null | undefined} rows */
export function textOf(rows) {
  const texts = present(rows ?? []).flatMap(({ title, chips }) => [
    title,
    ...chips.map(({ text }) => text),
  ]);
  return texts.filter(Boolean).join(' | ').replaceAll('\n', ' ');
}

/**
 * Returns the text of the card that the topic shows for the node.
 * @param {Display} display
 * @param {Moment} moment
 */
export function cardText(display, moment) {
  return textOf(display.part.topic.cards?.node(moment));
}
