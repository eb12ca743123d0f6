// Part 2e: causal broadcast, which holds a message back until its dependencies have been delivered.

/** @import {Names} from '../../../../viewer/page/text/names.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';

/** @type {Topic} */
export const topic = {
  words: {
    Broadcast: ({ text }) => `broadcast ${quoted(text)}`,
    CausalMessage: ({ text, dependencies }, names) => {
      const needs = dependencyWords(dependencies, names);
      return needs ? `${quoted(text)},\nneeds ${needs}` : quoted(text);
    },
    Delivered: ({ text }) => `delivers ${quoted(text)}`,
  },

  tour: { cards: { node: memberRows } },
};

/** @param {Moment} at */
function memberRows(at) {
  const delivered = at.own('emit Delivered').map(({ content }) => content.text);
  const deliveredChips = delivered.map((text, position) =>
    chip(`${position + 1}. ${text}`, 'good'),
  );

  // Between the arrival of a message and its delivery, only the view knows that it isn't held back.
  const received = at.own('deliver CausalMessage').map(({ content }) => content);
  const held = received.filter(({ text }) => !delivered.includes(text)).slice(0, at.view.held_back);
  const heldRows = held.map(({ text, dependencies }) =>
    row('held back', chip(`${text}: needs ${dependencyWords(dependencies, at.names)}`, 'bad')),
  );

  return [row('delivered', ...deliveredChips), ...heldRows];
}

/**
 * Returns a text such as "1 from M12", or '' if a broadcast depends on nothing.
 * @param {{entries: Record<string, number>}} vectorClock
 * @param {Names} names
 */
function dependencyWords({ entries }, names) {
  const needed = Object.entries(entries).filter(([, count]) => count > 0);
  return needed.map(([id, count]) => `${count} from ${names.tag(id)}`).join(', ');
}
