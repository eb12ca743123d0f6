// How to read and show the slots of a server in 3b, and the maps that assign them.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
import { countOf } from '../../../../viewer/page/text/format.js';
import { chip, moreChip, row } from '../../../../viewer/page/topics/rows.js';

/**
 * @typedef {object} HeldSlot
 * @property {number} slot
 * @property {boolean} serves false for a frozen copy, which the server is handing over
 * @property {number} keys how many it contains
 */

const maxSlotsOfMap = 16;

/**
 * Returns the slots whose data the server has.
 * @param {Moment} at
 * @returns {HeldSlot[]}
 */
export function heldSlots(at) {
  return Object.entries(at.view.held).map(([slot, held]) => ({ ...held, slot: Number(slot) }));
}

/**
 * Shows how many keys a slot has, and whether it is served.
 * @param {HeldSlot} held
 */
export function largeSlotChip({ slot, serves, keys }) {
  const content = keys > 0 ? countOf(keys, 'key') : 'empty';
  const text = `slot ${slot}: ${content}\n${serves ? 'owner' : 'frozen copy'}`;
  return chip(text, serves ? 'large good' : 'large busy');
}

/**
 * Shows the owner of each slot.
 * @param {Moment} at
 * @param {{owners: number[]}} map
 */
export function mapChips(at, { owners }) {
  const shown = owners.slice(0, maxSlotsOfMap);
  const chips = shown.map((owner, slot) => chip(`slot ${slot} → ${at.tag(owner)}`));
  return [...chips, moreChip(owners.length - shown.length)];
}

/**
 * Returns the newest map that any server has been given, or undefined.
 * @param {Moment} at
 */
export function newestMap(at) {
  const maps = at.all('input NewMap').map(({ content }) => content.map);
  return maps.sort((one, other) => one.epoch - other.epoch).at(-1);
}

/**
 * Shows the newest map on the board, once a server has been given one.
 * @param {Moment} at
 */
export function newestMapRows(at) {
  const map = newestMap(at);
  return map ? [row(`the newest map, epoch ${map.epoch}`, ...mapChips(at, map))] : [];
}
