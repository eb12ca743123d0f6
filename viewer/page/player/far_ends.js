// Some events are drawn as a message in flight although the run has only one end of it: a delivery
// whose send a tour omits, and the inputs and outputs that a tour attributes to another party.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Party} from '../scene/tiers.js' */
import { Moment } from '../topics/moment.js';

/**
 * Maps each such event to the position of the party at the other end.
 * @param {Run} run
 * @param {Party[]} parties
 * @param {Display} display
 */
export function findFarEnds(run, parties, display) {
  const peerOf = run.isTour ? display.part.topic.tour?.peerOf : undefined;

  /** @param {RunEvent} event */
  const partyOf = (event) => {
    if (event.kind === 'deliver') return run.messageOf.has(event) ? undefined : event.peer;
    return peerOf?.(event, new Moment(run.log, display, event.index, event.node));
  };

  /** @type {Map<RunEvent, number>} */
  const farEnds = new Map();
  for (const event of run.log.find(['deliver', 'input', 'emit'], Infinity)) {
    const party = partyOf(event);
    const position = parties.findIndex(({ id }) => id === party);
    if (position >= 0 && run.isAtNode(event)) farEnds.set(event, position);
  }
  return farEnds;
}
