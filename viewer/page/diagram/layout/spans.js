// Finds the vertical extent of whatever lasts from one event to another, apart from operations.

/** @import {RunEvent} from '../../run/events.js' */
/** @import {Message} from '../../run/messages.js' */
/** @import {NodeInterval} from '../../run/recording.js' */
/** @import {Run} from '../../run/run.js' */
/** @import {Rows} from './rows.js' */
import { copyCount } from '../../run/messages.js';
import { range, unique } from '../../util/lists.js';

/** @typedef {{top: number, bottom: number}} Span */

/**
 * One copy of a message. It has no end if it is still in flight when the run ends.
 * @typedef {Span & {message: Message, end: RunEvent | null, copy: number}} Arrow
 */

/**
 * Returns each kind of thing that is shown, with a `top` and a `bottom` added.
 * @param {Run} run
 * @param {Rows} rows
 */
export function findSpans(run, rows) {
  /**
   * @param {RunEvent | null | undefined} from
   * @param {RunEvent | null | undefined} to
   */
  const between = (from, to) => ({ top: rows.y(from), bottom: rows.y(to) });

  /**
   * @template {NodeInterval} Interval
   * @param {Interval} interval
   */
  const withSpan = (interval) => {
    const span = between(run.events[interval.from], run.events[interval.to]);
    return { ...interval, ...span };
  };

  const sent = run.messages.filter(({ send }) => rows.isShown(send));
  const writes = unique([...run.log.writes.values()]).filter(({ begin }) => rows.isShown(begin));
  const links = run.clientLinks.filter(({ from, to }) => rows.isShown(from) && rows.isShown(to));

  return {
    arrows: sent.flatMap((message) => arrowsOf(message, rows)),
    writes: writes.map((write) => ({ ...write, ...between(write.begin, write.end) })),
    clientLinks: links.map((link) => ({ ...link, ...between(link.from, link.to) })),
    roles: run.roles.map(withSpan),
    outages: run.outages.map(withSpan),
  };
}

/**
 * Keeps the spans that overlap a range.
 * @template {Span} T
 * @param {T[]} spans
 * @param {Span} range
 */
export function overlapping(spans, { top, bottom }) {
  return spans.filter((span) => span.bottom >= top && span.top <= bottom);
}

/**
 * @param {Message} message
 * @param {Rows} rows
 * @returns {Arrow[]}
 */
function arrowsOf(message, rows) {
  const ends = [...message.arrivals, ...message.losses];
  const top = rows.y(message.send);

  const arrows = range(Math.max(ends.length, copyCount(message))).map((copy) => {
    const end = ends.at(copy) ?? null;
    return { message, end, copy, top, bottom: rows.y(end) };
  });
  return arrows.filter(({ end }) => !end || rows.isShown(end));
}
