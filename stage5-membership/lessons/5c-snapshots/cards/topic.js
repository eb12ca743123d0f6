// Part 5c: Raft servers that replace the beginning of their logs with a snapshot.

import { raft } from '../../../../stage4-raft/lessons/4a-election/cards/raft.js';
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { chip, row } from '../../../../viewer/page/topics/rows.js';

/** @type {Topic} */
export const topic = {
  ...raft,

  tour: {
    words: {
      SaveSnapshot: ({ index }) => `saves a snapshot up to ${index}`,
      InstallSnapshot: ({ snapshot }) => `take my snapshot up to ${snapshot.index}`,
      Install: ({ index }) => `installs the state up to ${index}`,
    },
    drawsFields: true,
    cards: { node: () => [], disk: snapshotRows },
  },
};

/** @param {Moment} at */
function snapshotRows(at) {
  const write = at.own('persist compact').at(-1);
  const saved = at.all('input SaveSnapshot').at(-1);
  if (!write || !saved) return [];

  const chips = {
    'in flight': chip('still writing…', 'busy'),
    durable: chip(`entries 1–${saved.content.index}`, 'good'),
    lost: chip('lost', 'bad'),
  };
  return [row('snapshot', chips[at.fateOf(write)])];
}
