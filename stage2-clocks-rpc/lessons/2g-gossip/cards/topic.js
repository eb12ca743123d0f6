// Part 2g: anti-entropy, in which pairs of nodes exchange the keys that the other lacks.

import { chip, row } from '../../../../viewer/page/topics/rows.js';
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { present } from '../../../../viewer/page/util/lists.js';

/** @type {Topic} */
export const topic = {
  timer: { name: 'ExchangeTimeout', legend: 'time until the next exchange' },

  tour: {
    words: {
      Put: ({ key }) => `writes key ${key}`,
      ExchangeTimeout: () => 'picks a peer',
      Digest: ({ versions }) => `I have ${keyWords(Object.keys(versions))}`,
      Difference: differenceWords,
      Push: ({ entries }) => `take ${keyWords(Object.keys(entries))}`,
    },
    cards: { node: keyRows },
  },
};

/** @param {Moment} at */
function keyRows(at) {
  const { values } = at.view;
  const keys = at.all('input Put').map(({ content }) => content.key);
  const chips = keys.map((key) => (key in values ? chip(key, 'good') : chip('', 'vacant')));

  return [row(`${Object.keys(values).length} of ${keys.length} keys`), row('', ...chips)];
}

/** @param {{newer: Record<string, unknown>, wanted: string[]}} difference */
function differenceWords({ newer, wanted }) {
  const offered = Object.keys(newer);
  const clauses = [
    offered.length > 0 && `take ${keyWords(offered)}`,
    wanted.length > 0 && `send me ${keyWords(wanted)}`,
  ];
  return present(clauses).join(';\n');
}

/** @param {string[]} keys */
function keyWords(keys) {
  return `${keys.length > 1 ? 'keys' : 'key'} ${keys.join(', ')}`;
}
