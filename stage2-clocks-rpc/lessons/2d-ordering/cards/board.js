// The board of 2d, which lines up the members' deliveries so that a disagreement stands out.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
import { clipped, readable } from '../../../../viewer/page/text/format.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { present, range, unique } from '../../../../viewer/page/util/lists.js';

/** @typedef {string[]} Order the texts of one member's cells, in the order of delivery */

const maxColumns = 8;
const maxCellLength = 7;

/** How many columns we show before the first one that deserves attention. */
const columnsOfContext = 2;

/**
 * Returns a row for each member, in which a column has the same position in everyone's order.
 * @param {Moment} at
 */
export function orderRows(at) {
  const orders = at.ofEachNode().map(orderOf);
  const positions = choosePositions(orders);
  if (positions.length === 0) return [];

  const memberRows = at.nodes.map((id, member) => {
    const cells = positions.map((position) => {
      const text = orders[member].at(position);
      if (text === undefined) return chip('', 'cell vacant');
      return chip(text, isDisputed(orders, position) ? 'cell bad' : 'cell good');
    });
    return row(at.tag(id), ...cells);
  });

  const headings = positions.map((position) => chip(`#${position + 1}`, 'cell'));
  return [row('delivery', ...headings), ...memberRows];
}

/**
 * @param {Moment} member
 * @returns {Order}
 */
function orderOf(member) {
  return member.own('emit Delivered').map(({ content }) => {
    const text = clipped(readable(content.text), maxCellLength);
    return `"${text}"\n${member.tag(content.from)}`;
  });
}

/**
 * We show the end, unless the members disagree or one of them has stopped before that.
 * @param {Order[]} orders
 */
function choosePositions(orders) {
  const lengths = orders.map((order) => order.length);
  const all = range(Math.max(...lengths));

  const firstOddity = all.find((position) => isDisputed(orders, position)) ?? Math.min(...lengths);
  const first = Math.max(0, Math.min(firstOddity - columnsOfContext, all.length - maxColumns));
  return all.slice(first, first + maxColumns);
}

/**
 * Whether two members have delivered different messages at this position.
 * @param {Order[]} orders
 * @param {number} position
 */
function isDisputed(orders, position) {
  const texts = present(orders.map((order) => order.at(position)));
  return unique(texts).length > 1;
}
