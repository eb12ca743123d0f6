// Part 3f: hinted handoff, and anti-entropy with Merkle trees.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf, quoted } from '../../../../viewer/page/text/format.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { siblingWords } from '../../3e-quorums/cards/replicas.js';

const merkleLevels = ['root', 'level 1', 'level 2', 'leaf'];

/** @type {Topic} */
export const topic = {
  timer: { name: 'RepairTimeout', legend: 'time until the next repair' },

  tour: {
    words: {
      Put: ({ value }) => `write ${quoted(value)}`,
      WriteReplica: ({ copy }) => `store ${siblingWords(copy)}`,
      Hint: () => 'keeps a hint',
      Stored: () => 'the write succeeds',
      HandOff: () => 'I kept this for you',
      HandOffAck: () => 'it is on my disk',
      CompareSubtrees: subtreeWords,
      CompareKeys: leafWords,
      Exchange: ({ copies }) => `you lack ${Object.values(copies).map(siblingWords).join(', ')}`,
    },
    hidesRoles: true,
    tiers: { upper: [21], lower: [4, 37] },
    cards: { node: copyRows, board: treeRows },
  },
};

/** @param {{subtrees: {level: number}[]}} message */
function subtreeWords({ subtrees }) {
  const [{ level }] = subtrees;
  return level === 0 ? 'the digest of my root' : `${subtrees.length} digests at level ${level}`;
}

/** @param {{keys: object}} message */
function leafWords({ keys }) {
  const count = Object.keys(keys).length;
  return `my leaf has ${count > 0 ? countOf(count, 'key') : 'no keys'}`;
}

/**
 * The node that takes the write isn't a replica, so all that it can have is a hint.
 * @param {Moment} at
 */
function copyRows(at) {
  const isFallback = at.own('input Put').length > 0;
  const noun = isFallback ? 'hint' : 'copy';

  const slots = Object.values(isFallback ? at.view.hints : at.view.slots);
  const [value] = slots.flatMap((keys) => Object.values(keys)).flat();
  if (value === undefined) return [row('', chip(`no ${noun}`, 'large vacant'))];
  return [row('', chip(`${noun}: ${quoted(value)}`, isFallback ? 'large busy' : 'large good'))];
}

/** @param {Moment} at */
function treeRows(at) {
  const comparisons = at.all('deliver CompareSubtrees');
  const comparedLevels = comparisons.map(({ content }) => content.subtrees[0].level);
  const isRepaired = at.all('deliver Exchange').length > 0;

  const chips = merkleLevels.map((name, level) => {
    if (isRepaired) return chip(`= ${name}`, 'good');
    return comparedLevels.includes(level) ? chip(`≠ ${name}`, 'bad') : chip(name, 'vacant');
  });
  return [row('Merkle trees', ...chips)];
}
