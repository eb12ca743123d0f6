// Part 2g: anti-entropy, in which pairs of nodes exchange the keys that the other lacks.

/** @import {Moment} from '../moment.js' */
/** @import {Topic} from '../topic.js' */
import { present } from '../../util/lists.js';
import { chip, row } from '../rows.js';

/** @type {Topic} */
export const gossip = {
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
