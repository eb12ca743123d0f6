// The tour of 3b, which follows one slot from server to server, and shows what is on their disks.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {TourSettings} from '../../../../viewer/page/topics/topic.js' */
import { operationWords, resultWords } from '../../../../viewer/page/topics/operations.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { heldSlots, largeSlotChip, mapChips } from './slots.js';

/** @type {TourSettings} */
export const shardsTour = {
  words: { Done: ({ result }) => resultWords(result) },
  hidesRoles: true,
  outsiders: { clients: 'app' },
  peerOf: ({ name }) => (name === 'NewMap' ? undefined : 'clients'),
  cards: {
    node: (at) => (at.noun === 'clients' ? clientRows(at) : serverRows(at)),
    disk: (at) => (at.noun === 'clients' ? [] : [row('disk', diskChip(at))]),
  },
};

/** @param {Moment} at */
function clientRows(at) {
  const request = at.all('input Request').at(-1);
  return [request && row('last request', chip(operationWords(request.content.operation)))];
}

/** @param {Moment} at */
function serverRows(at) {
  const slots = heldSlots(at).map(largeSlotChip);
  const map = at.own('input NewMap').at(-1)?.content.map;

  return [
    slots.length > 0 ? row('', ...slots) : row('', chip('no slot', 'large vacant')),
    row(`map ${at.view.epoch}`, ...(map ? mapChips(at, map) : [])),
  ];
}

/**
 * Shows the fate of the server's latest write that concerns the slot's data.
 * @param {Moment} at
 */
function diskChip(at) {
  const write = at.own('persist KeyStored', 'persist SlotInstalled', 'persist SlotDropped').at(-1);
  if (!write) return chip('no data', 'vacant');

  const fate = at.fateOf(write);
  if (write.name === 'SlotDropped') {
    return chip(fate === 'in flight' ? 'deleting…' : 'no data', 'vacant');
  }

  if (fate === 'in flight') return chip('still writing…', 'busy');
  if (fate === 'lost') return chip('write lost', 'bad');
  return chip(`slot ${write.content.slot}`, 'good');
}
