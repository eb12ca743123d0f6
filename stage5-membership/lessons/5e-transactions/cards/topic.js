// Part 5e: two-phase commit, whose participants hold their locks while they are in doubt.

/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Topic} from '../../../../viewer/page/topics/topic.js' */
import { chip, listRow, row } from '../../../../viewer/page/topics/rows.js';

/** @type {Topic} */
export const topic = {
  tour: {
    words: {
      Begin: () => 'begin a transaction',
      Prepare: ({ write }) => `can you write ${write.key}?`,
      StateReport: ({ state }) => (state === 'prepared' ? 'I vote yes' : `I have ${state}`),
      AllVotedYes: () => 'writes its decision',
      EnterState: ({ state }) => (state === 'committed' ? 'commit' : undefined),
      Decided: ({ committed }) => (committed ? 'committed' : 'aborted'),
    },
    hidesRoles: true,
    cards: {
      node: (at) => (at.noun === 'coordinator' ? coordinatorRows(at) : participantRows(at)),
      disk: diskRows,
    },
  },
};

/** @param {Moment} at */
function coordinatorRows(at) {
  const votes = at.own('deliver StateReport').filter(({ content }) => content.state === 'prepared');
  const voters = votes.map(({ peer }) => peer);

  const participants = at.nodes.filter((id) => id !== at.id);
  const chips = participants.map((id) => chip(at.tag(id), voters.includes(id) ? 'good' : 'vacant'));
  return [row('yes votes', ...chips)];
}

/** @param {Moment} at */
function participantRows(at) {
  /** @type {{values: object, locked: string[]}} */
  const { values, locked } = at.view;
  const locks = locked.map((key) => chip(`key ${key}`, 'bad'));
  return [row('', stateChip(values, locked)), listRow('locks', locks, 'none')];
}

/**
 * The tour has a single transaction, so a participant with a value has committed it.
 * @param {object} values
 * @param {string[]} locked
 */
function stateChip(values, locked) {
  if (Object.keys(values).length > 0) return chip('committed', 'large good');
  return locked.length > 0 ? chip('in doubt', 'large busy') : chip('idle', 'large vacant');
}

/** @param {Moment} at */
function diskRows(at) {
  const write = at.own('persist Prepare', 'persist AllVotedYes', 'persist Decided').at(-1);
  if (!write) return [row('disk', chip('empty', 'vacant'))];
  if (at.fateOf(write) === 'in flight') return [row('disk', chip('writing…', 'busy'))];
  return [row('disk', chip(write.name === 'Prepare' ? 'yes vote' : 'commit', 'good'))];
}
