// Part 3c: a leader that replicates writes to its followers, and is replaced by a failover.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { abbreviated } from '../../../../viewer/page/drawings/box_labels.js';
import { chip, listRow, row } from '../../../../viewer/page/topics/rows.js';

/** @typedef {{write: {Put: {value: string}} | null}} HasWrite a request or a log entry */

/** @type {Topic} */
export const topic = {
  tour: {
    words: {
      Submit: (request) => `write ${writtenValue(request)}`,
      Replicate: ({ entries }) => `store ${entries.map(writtenValue).join(', ')}`,
      Replicated: ({ index }) => `I have up to index ${index}`,
      Acknowledged: () => 'acknowledges the write',
      FailOver: ({ epoch }) => `fail over to epoch ${epoch}`,
      Fence: ({ epoch }) => `reject epochs before ${epoch}`,
      Promised: ({ end }) => `promised; my log ends at ${end.index}`,
      BecomeLeader: ({ epoch }) => `you lead epoch ${epoch}`,
    },
    drawsFields: true,
    cards: { node: promiseRows, board: acknowledgedRows },
  },
};

/** @param {HasWrite} entry */
function writtenValue({ write }) {
  return write ? abbreviated(write.Put.value) : 'an empty entry';
}

/** @param {Moment} at */
function promiseRows(at) {
  const promise = at.own('persist Promise').at(-1);
  return [promise && row('', chip(`rejects epochs before ${promise.content.epoch}`, 'busy'))];
}

/** @param {Moment} at */
function acknowledgedRows(at) {
  const numbers = at.all('emit Acknowledged').map(({ content }) => content.number);
  const requests = at.all('input Submit').filter(({ content }) => numbers.includes(content.number));

  const chips = requests.map(({ content }) => chip(writtenValue(content), 'good'));
  return [listRow('acknowledged writes', chips, 'none')];
}
