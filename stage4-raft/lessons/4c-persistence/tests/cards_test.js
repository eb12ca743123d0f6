// Tests whom the board blames for an entry that is committed wrongly.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
import { Citations } from '../../../../viewer/page/run/citations.js';
import { endOf, textOf } from '../../../../viewer/tests/support/cards.js';
import { displayWith } from '../../../../viewer/tests/support/displays.js';
import {
  assertEqual,
  assertIncludes,
  check,
  finishReport,
} from '../../../../viewer/tests/support/report.js';
import { topic } from '../cards/topic.js';

const entry = { term: 1, command: 'a' };

/**
 * Returns the board of three Raft servers after the first has committed an entry, and these events.
 * @param {...Partial<RunEvent>} ending
 */
function raftBoardAfter(...ending) {
  const cited = new Citations({ values: [entry.command] });
  const nouns = { 1: 'server', 2: 'server', 3: 'server' };
  const display = displayWith({ topic }, nouns, { cited });

  /** @type {Partial<RunEvent>} */
  const commit = { kind: 'start', node: 1, state: { log: [entry], commit_index: 1 } };
  const end = endOf(display, [1, 2, 3], [commit, ...ending]);
  return textOf(topic.cards?.board?.(end));
}

check('the board neither shows the log of a server that is down, nor blames the leader', () => {
  const board = raftBoardAfter(
    { kind: 'start', node: 2, state: { log: [entry], commit_index: 0 } },
    { kind: 'crash', node: 2 },
  );
  assertEqual(board, 'a is on | S1 | S2 had it before crashing | committed');
});

check('the board blames a server that commits an entry that a majority never had', () => {
  assertIncludes(raftBoardAfter(), 'no majority, yet S1 has committed it');
});

check('the board blames a server that drops a committed entry, and not the leader', () => {
  const board = raftBoardAfter(
    { kind: 'start', node: 2, state: { log: [entry], commit_index: 1 } },
    { kind: 'deliver', node: 2, state: { log: [], commit_index: 1 } },
  );
  assertIncludes(board, 'committed, but gone from S2');
});

finishReport();
