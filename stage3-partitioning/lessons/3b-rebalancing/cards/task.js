// The task of 3b's sandbox: disturb the move of the only slot, and find its value intact.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Task} from '../../../../viewer/page/topics/tasks.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { requestsAt } from '../../../../viewer/page/topics/requests.js';
import { dropsOf, viewAsOf } from '../../../../viewer/page/topics/tasks.js';

/**
 * @typedef {object} Evidence
 * @property {RunEvent} append its response
 * @property {RunEvent} fault
 * @property {number} oldOwner the server that was handing the slot over at the fault
 * @property {RunEvent} read its response
 */

const slot = 0;

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Append to x at the server that owns the slot.',
      find: (at) => responsesTo(at, 'Append').map((append) => ({ append })),
    },
    {
      text: 'Give the owner a new map. While the slot is moving, drop a message or crash a server.',
      find: faultsDuringMove,
    },
    {
      text: 'Read x at the new owner once the slot has arrived, which may take a restart.',
      find: (at, { oldOwner, fault }) => {
        const reads = between(responsesTo(at, 'Get'), fault);
        return reads.filter(({ node }) => node !== oldOwner).map((read) => ({ read }));
      },
    },
  ],
  outcome,
  lesson:
    'The old owner stops serving the slot, but keeps a frozen copy and keeps retrying until the ' +
    'new owner has it on disk. A fault can therefore delay a move, but can’t lose the data.',
};

/**
 * Returns the successful responses to one kind of operation.
 * @param {Moment} at
 * @param {string} operation
 */
function responsesTo(at, operation) {
  const requests = at.ofEachNode().flatMap((server) =>
    requestsAt(server, {
      inputs: ['input Request'],
      responses: ['emit Done'],
      idOf: ({ id }) => `${id.client} ${id.number}`,
    }),
  );
  return requests.flatMap(({ input, end }) =>
    end?.name === 'Done' && operation in input.content.operation ? [end] : [],
  );
}

/**
 * Any later move will do, so a player who was too slow can simply move the slot again.
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function faultsDuringMove(at, { append }) {
  return between([...dropsOf(at), ...at.all('crash')], append).flatMap((fault) => {
    const owner = at.ofEachNode().find((server) => isHandingOver(server, fault));
    return owner ? [{ fault, oldOwner: owner.id }] : [];
  });
}

/**
 * Whether a server holds the slot, and has frozen it or has a current map that gives it away.
 * @param {Moment} server
 * @param {RunEvent} event
 */
function isHandingOver(server, event) {
  const { held, epoch } = viewAsOf(server, event);
  if (!held[slot]) return false;
  if (!held[slot].serves) return true;

  const map = server.own('input NewMap').findLast(({ index }) => index < event.index)?.content.map;
  return map !== undefined && map.epoch === epoch && Number(map.owners[slot]) !== server.id;
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function outcome(at, { oldOwner, fault, read }) {
  const value = read.content.result.Found.value ?? '';
  const mishap = fault.kind === 'crash' ? `${at.tag(fault.node)} crashed` : 'a message was lost';
  return (
    `The slot moved from ${at.tag(oldOwner)} to ${at.tag(read.node)} although ${mishap} ` +
    `along the way. Its new owner reads x = ${quoted(value)}.`
  );
}
