// The tour of 3e, in which the coordinator's card counts the replies toward a quorum.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Request} from '../../../../viewer/page/topics/requests.js' */
/** @import {TourSettings} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { between } from '../../../../viewer/page/topics/progress.js';
import { unsuccessfulChip } from '../../../../viewer/page/topics/requests.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';
import { copiesIn, requestsOf, siblingWords, valueRows, valueWords } from './replicas.js';

const coordinator = 9;
const replicas = [4, 21, 37];

/** @type {TourSettings} */
export const quorumsTour = {
  hidesRoles: true,
  tiers: { upper: [coordinator], lower: replicas },
  words: { Put: ({ key, value }) => `write ${key} = ${quoted(value)}` },
  cards: { node: nodeRows },
};

/** @param {Moment} at */
function nodeRows(at) {
  const request = requestsOf(at).at(-1);
  if (request) return coordinatorRows(at, request);
  return [...copiesIn(at.view.slots)].flatMap(([key, values]) => valueRows(`${key} =`, values));
}

/**
 * @param {Moment} at
 * @param {Request} request
 */
function coordinatorRows(at, request) {
  const { input, end } = request;
  const sends = at.own('send ReadReplica', 'send WriteReplica');
  const asked = sends.filter(({ cause }) => cause?.index === input.index);
  const replies = between(at.own('deliver ReadReplicaReply', 'deliver WriteReplicaReply'), input);

  const words = requestWords(at, input);
  const tally = `${replies.length} of ${asked.length} replies`;
  const repliesRow = row('', ...asked.map(({ peer }) => replyChip(at, peer, replies)));
  if (!end) return [row('', chip(words, 'busy')), row(tally), repliesRow];

  const hasQuorum = end.name === 'GetResult' || end.name === 'Stored';
  if (hasQuorum) return [row('', chip(words, 'good')), row(`${tally}: a quorum`), repliesRow];
  return [row('', chip(words, 'bad')), row(tally, unsuccessfulChip(request)), repliesRow];
}

/**
 * @param {Moment} at
 * @param {number} replica
 * @param {RunEvent[]} replies
 */
function replyChip(at, replica, replies) {
  const reply = replies.find(({ peer }) => peer === replica);
  if (!reply) return chip(at.tag(replica), 'vacant');

  const answer = reply.name === 'ReadReplicaReply' ? siblingWords(reply.content.copy) : 'stored';
  return chip(`${at.tag(replica)}: ${answer}`, 'good');
}

/**
 * A write replaces the values of the read from which it has its context.
 * @param {Moment} at
 * @param {RunEvent} input
 */
function requestWords(at, { name, content }) {
  if (name === 'Get') return `read ${content.key}`;

  const write = `write ${content.key} = ${quoted(content.value)}`;
  const read = at.own('emit GetResult').find((each) => each.content.context === content.context);
  return read ? `${write}, replacing ${valueWords(read.content.values)}` : write;
}
