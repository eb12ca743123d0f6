// Part 6d: the replicas of a partition, as in Kafka.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf } from '../../../../viewer/page/text/format.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';

/** @typedef {{offset: number, records: string}} Batch */

/** @type {Topic} */
export const topic = {
  tour: {
    words: {
      LeaderAndIsr: ({ epoch, leader }, names) => `${names.tag(leader)} leads epoch ${epoch}`,
      OffsetForLeaderEpoch: () => 'how far do our logs agree?',
      EpochEndOffset: ({ end }) => `keep ${end > 0 ? countOf(end, 'record') : 'nothing'}`,
      Append: ({ batch }) => `append ${batchName(batch)}`,
      Appended: ({ offset }) => `acknowledges offset ${offset}`,
      Fetch: ({ end }) => `fetch from offset ${end}`,
      FetchResponse: fetchedWords,
      HighWatermarkAdvanced: ({ high_watermark: mark }) => `high watermark is ${mark}`,
      Read: ({ offset }) => `read from offset ${offset}`,
      Records: ({ batches }) => `returns ${batches.map(batchName).join(', ') || 'nothing'}`,
    },
    hidesRoles: true,
    cards: { node: replicaRows, board: inSyncRows },
  },
};

/**
 * In the tour's test, a batch has one record, which is followed by a separator.
 * @param {Batch} batch
 */
function batchName({ records }) {
  return records.replace('|', '');
}

/** @param {{entries: {batch: Batch}[]}} response */
function fetchedWords({ entries }) {
  return entries.map(({ batch }) => batchName(batch)).join(', ') || 'nothing new';
}

/** @param {Moment} at */
function replicaRows(at) {
  const { leader, epoch, high_watermark: mark } = at.view;
  const role = leader === at.id ? 'leads' : 'follows in';
  const batches = storedBatches(at).map((batch) =>
    batch.offset < mark ? chip(`✓ ${batchName(batch)}`, 'good') : chip(batchName(batch), 'busy'),
  );

  return [
    Boolean(leader) && row('', chip(`${role} epoch ${epoch}`)),
    row('high watermark', chip(mark)),
    row('', ...batches),
  ];
}

/**
 * A view has only the end of the log, so we replay the replica's writes.
 * @param {Moment} at
 */
function storedBatches(at) {
  /** @type {Batch[]} */
  let batches = [];
  for (const { name, content } of at.own('persist Entry', 'persist Truncation')) {
    if (name === 'Entry') {
      batches.push(content.batch);
    } else {
      batches = batches.filter(({ offset }) => offset < content.end);
    }
  }
  return batches;
}

/** @param {Moment} at */
function inSyncRows(at) {
  /** @type {number[]} */
  const inSync = at.all('input LeaderAndIsr').at(-1)?.content.in_sync ?? [];
  return [row('in-sync set', ...inSync.map((id) => chip(at.tag(id))))];
}
