// Turns cut links into the red bands in the diagram's left margin.

/** @import {Link} from '../../run/cuts.js' */
/** @import {RunEvent} from '../../run/events.js' */
/** @import {Run} from '../../run/run.js' */
import { describeCuts } from '../../run/cuts.js';
import { idText } from '../../text/names.js';
import { addToList } from '../../util/lists.js';

/** @typedef {{cut: RunEvent, heal: RunEvent | null}} Interruption of one link */

/**
 * Links that are cut and restored at the same times share a band. Bands that overlap get different
 * slots, counted from the left.
 * @typedef {Interruption & {label: string, slot: number}} CutBand
 */

/**
 * Returns the bands in the order in which they begin.
 * @param {Run} run
 * @returns {CutBand[]}
 */
export function findCutBands(run) {
  /** @type {Map<string, Interruption[]>} */
  const byTimes = new Map();
  for (const interruption of findInterruptions(run)) {
    addToList(byTimes, `${interruption.cut.at} ${interruption.heal?.at}`, interruption);
  }

  /** @type {number[]} for each slot, the index of the event at which its latest band ends */
  const slotEnds = [];
  return [...byTimes.values()].map((interruptions) => {
    const [{ cut, heal }] = interruptions;
    const freeSlot = slotEnds.findIndex((end) => end < cut.index);
    const slot = freeSlot >= 0 ? freeSlot : slotEnds.length;
    slotEnds[slot] = heal?.index ?? Infinity;

    /** @type {Link[]} */
    const links = interruptions.map((each) => [each.cut.node, each.cut.peer]);
    return { cut, heal, slot, label: describeCuts(links, run.head.nodes, idText).text };
  });
}

/**
 * Returns the interruptions in the order in which they begin.
 * @param {Run} run
 */
function findInterruptions(run) {
  /** @type {Interruption[]} */
  const all = [];
  /** @type {Map<string, Interruption>} */
  const ongoing = new Map();

  for (const event of run.log.find(['cut', 'heal'], Infinity)) {
    const link = `${event.node} ${event.peer}`;
    const current = ongoing.get(link);

    if (event.kind === 'cut' && !current) {
      const interruption = { cut: event, heal: null };
      all.push(interruption);
      ongoing.set(link, interruption);
    } else if (event.kind === 'heal' && current) {
      current.heal = event;
      ongoing.delete(link);
    }
  }
  return all;
}
