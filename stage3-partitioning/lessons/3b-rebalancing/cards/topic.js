// Part 3b: servers that hand slots over to each other whenever the map changes.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
/** @import {HeldSlot} from './slots.js' */
import {
  alternativeOf,
  operationWords,
  resultWords,
} from '../../../../viewer/page/topics/operations.js';
import {
  recentRequests,
  requestsAt,
  responseChip,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { aboutEntry, aboutField, chip, listRow, row } from '../../../../viewer/page/topics/rows.js';
import { present } from '../../../../viewer/page/util/lists.js';
import { heldSlots, largeSlotChip, newestMap, newestMapRows } from './slots.js';
import { task } from './task.js';
import { shardsTour } from './tour_cards.js';

/** With more slots, a card has room only for small chips. */
const maxLargeSlots = 2;
const maxShownRequests = 2;

/** @type {Topic} */
export const topic = {
  words: {
    Request: ({ operation }) => operationWords(operation),
    Done: ({ result }) => versionedWords(result),
    NotOwner: ({ map }) => `not mine: see map ${map.epoch}`,
    NewMap: ({ map }, _names, view) => newMapWords(map.epoch, view?.epoch),
    Offer: ({ slot }) => `want slot ${slot}?`,
    Pull: ({ slot }) => `send me slot ${slot}`,
    Transfer: ({ slot }) => `here is the data of slot ${slot}`,
    TransferAck: ({ slot }) => `slot ${slot} is safe on my disk`,
  },

  cards: {
    node: (at) => [...slotRows(at), ...requestRows(at)],
    board: newestMapRows,
    covers: ['held', 'epoch', 'outputs'],
  },

  sandbox: task,

  tour: shardsTour,
};

/**
 * The operator sends each server every map in turn, even one that it has learned from a peer.
 * @param {number} epoch
 * @param {number} knownEpoch
 */
function newMapWords(epoch, knownEpoch = 0) {
  if (epoch < knownEpoch) return `receive outdated map ${epoch}`;
  return epoch === knownEpoch ? `receive map ${epoch} again` : `receive map ${epoch}`;
}

/** @param {Record<string, any>} result */
function versionedWords(result) {
  return `${resultWords(result)}, version ${alternativeOf(result).fields.version}`;
}

/**
 * Shows the server's slots, and how they differ from those that the newest map assigns to it.
 * @param {Moment} at
 */
function slotRows(at) {
  const held = heldSlots(at);
  const owners = newestMap(at)?.owners ?? [];

  const misplaced = held.filter(({ slot }) => slot in owners && Number(owners[slot]) !== at.id);
  const outgoing = misplaced.map(({ slot }) =>
    chip(`slot ${slot}, assigned to ${at.tag(owners[slot])}`, 'bad'),
  );

  const assigned = [...owners.keys()].filter((slot) => Number(owners[slot]) === at.id);
  const awaited = assigned.filter((slot) => !held.some((each) => each.slot === slot));
  const incoming = awaited.map((slot) => chip(`slot ${slot}`, 'bad'));

  return [
    ...present(holdingRows(held)).map((each) => aboutField('held', each)),
    outgoing.length > 0 && row('still holds', ...outgoing),
    incoming.length > 0 && row('has yet to receive', ...incoming),
  ];
}

/** @param {HeldSlot[]} held */
function holdingRows(held) {
  const isLarge = held.length <= maxLargeSlots;
  /** @param {HeldSlot} each */
  const chipOf = (each) => {
    const shown = isLarge ? largeSlotChip(each) : chip(each.slot, each.serves ? 'good' : 'busy');
    return aboutEntry(`${each.slot}.serves`, shown);
  };
  if (isLarge) return [listRow('', held.map(chipOf), 'no slot')];

  const served = held.filter(({ serves }) => serves).map(chipOf);
  const frozen = held.filter(({ serves }) => !serves).map(chipOf);
  return [
    listRow('serves slots', served, 'none'),
    frozen.length > 0 && row('frozen copies', ...frozen),
  ];
}

/** @param {Moment} at */
function requestsOf(at) {
  return requestsAt(at, {
    inputs: ['input Request'],
    responses: ['emit Done', 'emit NotOwner'],
    idOf: ({ id }) => `${id.client} ${id.number}`,
  });
}

/** @param {Moment} at */
function requestRows(at) {
  return recentRequests(at, requestsOf(at), maxShownRequests).map((request) => {
    const { input, end } = request;
    const state =
      end?.name === 'Done'
        ? responseChip(at, end, versionedWords(end.content.result))
        : unsuccessfulChip(request);
    return row(operationWords(input.content.operation), state);
  });
}
