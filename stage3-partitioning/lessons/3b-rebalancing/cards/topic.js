// Part 3b: servers that hand slots over to each other whenever the map changes.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Progress, Topic} from '../../../../viewer/page/topics/topic.js' */
/** @import {HeldSlot} from './slots.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import {
  alternativeOf,
  operationWords,
  resultWords,
} from '../../../../viewer/page/topics/operations.js';
import { bestOf, between } from '../../../../viewer/page/topics/progress.js';
import {
  eventsOf,
  recentRequests,
  requestsAt,
  responseChip,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import { chip, listRow, row } from '../../../../viewer/page/topics/rows.js';
import { present } from '../../../../viewer/page/util/lists.js';
import { heldSlots, largeSlotChip, mapChips } from './slots.js';
import { shardsTour } from './tour_cards.js';

/** With more slots, a card has room only for small chips. */
const maxLargeSlots = 2;
const maxShownRequests = 2;
const maxRequestsInEvidence = 4;

/** @type {Topic} */
export const topic = {
  words: {
    Request: ({ operation }) => operationWords(operation),
    Done: ({ result }) => versionedWords(result),
    NotOwner: ({ map }) => `not mine: see map ${map.epoch}`,
    NewMap: ({ map }) => `learn of map ${map.epoch}`,
    Offer: ({ slot }) => `want slot ${slot}?`,
    Pull: ({ slot }) => `send me slot ${slot}`,
    Transfer: ({ slot }) => `here is the data of slot ${slot}`,
    TransferAck: ({ slot }) => `slot ${slot} is safe on my disk`,
  },

  cards: {
    node: (at) => [...slotRows(at), ...requestRows(at)],
    board: boardRows,
    covers: ['held', 'epoch', 'outputs'],
  },
  evidence,

  sandbox: {
    steps: [
      'Append to x at the server that owns the slot.',
      'Let it learn of the next map. While the slot is moving, drop a message or crash a server.',
      'Restart any crashed server, wait until the slot has arrived, and read x at its new owner.',
    ],
    progress,
    lesson:
      'The old owner stops serving the slot, but keeps a frozen copy and keeps retrying until the ' +
      'new owner has it on disk. A fault can therefore delay a move, but can’t lose the data.',
  },

  tour: shardsTour,
};

/** @param {Record<string, any>} result */
function versionedWords(result) {
  return `${resultWords(result)}, version ${alternativeOf(result).fields.version}`;
}

/**
 * Returns the newest map that any server has been given, or undefined.
 * @param {Moment} at
 */
function newestMap(at) {
  const maps = at.all('input NewMap').map(({ content }) => content.map);
  return maps.sort((one, other) => one.epoch - other.epoch).at(-1);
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
    chip(`slot ${slot} to ${at.tag(owners[slot])}`, 'bad'),
  );

  const assigned = [...owners.keys()].filter((slot) => Number(owners[slot]) === at.id);
  const awaited = assigned.filter((slot) => !held.some((each) => each.slot === slot));
  const incoming = awaited.map((slot) => chip(`slot ${slot}`, 'bad'));

  return [
    ...holdingRows(held),
    outgoing.length > 0 && row('has yet to hand over', ...outgoing),
    incoming.length > 0 && row('has yet to receive', ...incoming),
  ];
}

/** @param {HeldSlot[]} held */
function holdingRows(held) {
  if (held.length <= maxLargeSlots) return [listRow('', held.map(largeSlotChip), 'no slot')];

  const served = held.filter(({ serves }) => serves).map(({ slot }) => chip(slot, 'good'));
  const frozen = held.filter(({ serves }) => !serves).map(({ slot }) => chip(slot, 'busy'));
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

/** @param {Moment} at */
function boardRows(at) {
  const map = newestMap(at);
  return map ? [row(`the newest map, epoch ${map.epoch}`, ...mapChips(at, map))] : [];
}

/**
 * After a wrong response, returns the latest requests for its key. Otherwise it returns the last
 * map that each accused server was given, and the last message that it sent.
 * @param {Moment} failure
 */
function evidence(failure) {
  /** @param {Request} request */
  const keyOf = ({ input }) => alternativeOf(input.content.operation).fields.key;
  const requests = failure.ofEachNode().flatMap(requestsOf);
  const wrong = requests.find(({ end }) => end?.index === failure.last);
  if (wrong) {
    const sameKey = requests.filter((request) => keyOf(request) === keyOf(wrong));
    return recentRequests(failure, sameKey, maxRequestsInEvidence).flatMap(eventsOf);
  }

  const accused = failure.cited.nodes.map((id) => failure.of(id));
  return present(accused.flatMap((at) => [at.own('input NewMap').at(-1), at.own('send').at(-1)]));
}

/**
 * @param {Moment} at
 * @returns {Progress}
 */
function progress(at) {
  const requests = at.ofEachNode().flatMap(requestsOf);
  const done = requests.filter(({ end }) => end?.name === 'Done');
  const reads = done.filter(({ input }) => 'Get' in input.content.operation);
  const appends = done.filter(({ input }) => 'Append' in input.content.operation);
  return bestOf(appends.map(({ input }) => progressAfter(at, input, reads)));
}

/**
 * @param {Moment} at
 * @param {RunEvent} append
 * @param {Request[]} reads
 * @returns {Progress}
 */
function progressAfter(at, append, reads) {
  const [newMap] = between(at.all('input NewMap'), append);
  const faults = newMap ? between(at.all('lose', 'crash'), newMap) : [];
  const fault = faults.find((event) => isMoving(at.after(event)));
  if (!fault) return { doneCount: 1 };

  const read = reads.find(({ input }) => input.index > fault.index && input.node !== append.node);
  if (!read?.end) return { doneCount: 2 };

  const value = read.end.content.result.Found.value ?? '';
  const mishap = fault.kind === 'crash' ? `${at.tag(fault.node)} crashed` : 'a message was lost';
  const outcome =
    `The slot moved from ${at.tag(append.node)} to ${at.tag(read.input.node)} although ${mishap} ` +
    `along the way. Its new owner reads x = ${quoted(value)}.`;
  return { doneCount: 3, outcome };
}

/**
 * Whether some server has a frozen copy.
 * @param {Moment} at
 */
function isMoving(at) {
  return at.nodes.some((id) => heldSlots(at.of(id)).some(({ serves }) => !serves));
}
