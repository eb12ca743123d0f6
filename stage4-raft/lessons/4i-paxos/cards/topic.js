// Part 4i: single-decree Paxos, with its proposers, acceptors and learner.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { quoted } from '../../../../viewer/page/text/format.js';
import { chip, row } from '../../../../viewer/page/topics/rows.js';

/** @type {Topic} */
export const topic = {
  tour: {
    words: {
      Propose: ({ value }) => `propose ${quoted(value)}`,
      Prepare: ({ ballot }) => `prepare ballot ${ballot}`,
      Promise: ({ vote }) =>
        vote ? `promised; I voted for\n${voteWords(vote)}` : 'promised; no vote yet',
      Accept: ({ vote }) => `accept ${voteWords(vote)}`,
      Accepted: ({ vote }) => `voted in ballot ${vote.ballot}`,
      Chosen: ({ value }) => `${quoted(value)} is chosen`,
    },
    hidesRoles: true,
    tiers: { upper: [88, 70, 51], lower: [21, 4, 9] },
    cards: { node: nodeRows },
  },
};

/** @param {{ballot: number, value: string}} vote */
function voteWords({ ballot, value }) {
  return `${quoted(value)} in ballot ${ballot}`;
}

/** @param {Moment} at */
function nodeRows(at) {
  if (at.noun === 'proposer') return proposerRows(at);
  return at.noun === 'learner' ? learnerRows(at) : acceptorRows(at);
}

/** @param {Moment} at */
function proposerRows(at) {
  const ownValue = at.own('input Propose').at(-1)?.content.value;
  if (!ownValue) return [row('', chip('idle', 'vacant'))];

  const { ballot, phase, value } = at.view;
  const valueChip = chip(value, phase === 'done' ? 'good' : 'busy');
  const overruledChip = value !== ownValue && chip(`not ${ownValue}`, 'bad');
  return [row('ballot', chip(ballot)), row('', valueChip, overruledChip)];
}

/** @param {Moment} at */
function acceptorRows(at) {
  const { promised, vote } = at.view;
  const voteChip = vote
    ? chip(`${vote.value}\nin ballot ${vote.ballot}`, 'busy')
    : chip('no vote', 'vacant');
  return [row('promised', chip(promised)), row('', voteChip)];
}

/** @param {Moment} at */
function learnerRows(at) {
  const chosen = at.own('emit Chosen').at(0);
  return [row('chosen', chosen ? chip(chosen.content.value, 'good') : chip('nothing', 'vacant'))];
}
