// Part 8k: the box office, whose gateways and servers sell seats that a replicated store records.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {Rows} from '../../../../viewer/page/topics/rows.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { countOf, quoted } from '../../../../viewer/page/text/format.js';
import { alternativeOf, resultWords } from '../../../../viewer/page/topics/operations.js';
import {
  requestsAt,
  responseChip,
  sortedByActivity,
  unsuccessfulChip,
} from '../../../../viewer/page/topics/requests.js';
import {
  aboutEntry,
  aboutField,
  chip,
  moreChip,
  row,
} from '../../../../viewer/page/topics/rows.js';
import { boxOfficeTour } from './tour_cards.js';

const maxShownRequests = 3;
const maxShownValues = 2;

/** @type {Record<string, (at: Moment) => Rows>} */
const rowsByNoun = {
  gateway: gatewayRows,
  server: serverRows,
  'store client': (at) => [row('calls to the store', chip(at.own('input Call').length))],
  replica: replicaRows,
};

/** @type {Topic} */
export const topic = {
  words: {
    Request: ({ operation }) => ('Buy' in operation ? requestWords(operation) : undefined),
    Response: ({ result }) => resultWords(result),
    Charge: ({ order }) => `charge order ${order}`,
  },

  nounOf,
  cards: {
    node: (at) => rowsByNoun[at.noun]?.(at) ?? null,
    covers: [
      'values',
      'log',
      'applied',
      'open_requests',
      'jobs',
      'store_calls',
      'charges',
      'outputs',
    ],
  },

  tour: boxOfficeTour,
};

/**
 * Tells what a node is from its inputs and outputs or, if it has been idle, from its view.
 * @param {Moment} end
 */
function nounOf(end) {
  const view = end.view ?? {};
  if (end.own('input Request').length > 0 || 'open_requests' in view) return 'gateway';
  if (end.own('emit Work').length > 0 || 'jobs' in view) return 'server';
  if (end.own('input Call').length > 0) return 'store client';
  return 'values' in view ? 'replica' : 'node';
}

/** @param {Record<string, any>} operation */
function requestWords(operation) {
  const { type, fields } = alternativeOf(operation);
  if (type === 'Buy') {
    return `order ${fields.order}: seat ${fields.seat} of section ${fields.section}`;
  }
  return type === 'Browse' ? `browse section ${fields.section}` : type;
}

/**
 * Returns the requests of all gateways, in the order in which they have begun or ended.
 * @param {Moment} at
 */
function allRequests(at) {
  return sortedByActivity(at.ofEachNode().flatMap(requestsOf));
}

/** @param {Moment} at */
function requestsOf(at) {
  return requestsAt(at, {
    inputs: ['input Request'],
    responses: ['emit Response'],
    idOf: ({ id }) => id,
  });
}

/**
 * Returns the latest request or, if that is a purchase, all requests for the same seat.
 * @param {Moment} at
 */
function currentRequests(at) {
  /** @param {Request} request */
  const seatOf = ({ input }) => {
    const { type, fields } = alternativeOf(input.content.operation);
    return type === 'Buy' ? `${fields.section} ${fields.seat}` : `request ${input.index}`;
  };

  const requests = allRequests(at);
  const latest = requests.at(-1);
  return latest ? requests.filter((request) => seatOf(request) === seatOf(latest)) : [];
}

/** @param {Moment} at */
function gatewayRows(at) {
  const own = currentRequests(at).filter(({ input }) => input.node === at.id);
  const rows = own.slice(-maxShownRequests).map((request) => {
    const { input, end } = request;
    const state =
      end?.name === 'Response'
        ? responseChip(at, end, resultWords(end.content.result))
        : unsuccessfulChip(request);
    return row(requestWords(input.content.operation), state);
  });
  return [row(`${countOf(at.own('input Request').length, 'request')} so far`), ...rows];
}

/**
 * Returns the charges for the orders that have asked for the current seat.
 * @param {Moment} at
 */
function currentCharges(at) {
  const orders = currentRequests(at).map(({ input }) => alternativeOf(input.content.operation));
  const numbers = orders.filter(({ type }) => type === 'Buy').map(({ fields }) => fields.order);
  return at.all('emit Charge').filter(({ content }) => numbers.includes(content.order));
}

/** @param {Moment} at */
function serverRows(at) {
  const charges = currentCharges(at).filter(({ node }) => node === at.id);
  const chips = charges.map(({ content }) => chip(`order ${content.order}`));
  const answer = at.own('input Done').at(-1);

  return [
    row(`${countOf(at.own('emit Work').length, 'job')} so far`),
    chips.length > 0 && row('asked to charge', ...chips),
    answer && row('the store said', chip(resultWords(answer.content.result))),
  ];
}

/** @param {Moment} at */
function replicaRows(at) {
  const values = Object.entries(at.view.values);
  if (values.length === 0) return [row('', chip('empty', 'vacant'))];

  const shown = values.slice(-maxShownValues);
  const chips = shown.map(([key, value]) =>
    aboutEntry(key, chip(`${key}\n${quoted(value)}`, 'good')),
  );
  return [aboutField('values', row('', ...chips, moreChip(values.length - shown.length)))];
}
