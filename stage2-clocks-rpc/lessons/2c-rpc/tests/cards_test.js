// Tests which calls a client's card shows.

/** @import {Display} from '../../../../viewer/page/display.js' */
/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
import { Citations } from '../../../../viewer/page/run/citations.js';
import { cardText, endOf } from '../../../../viewer/tests/support/cards.js';
import { displayWith } from '../../../../viewer/tests/support/displays.js';
import { assertIncludes, check, finishReport } from '../../../../viewer/tests/support/report.js';
import { topic } from '../cards/topic.js';

/**
 * Returns the end of a run in which client 7 has made five calls, followed by these events.
 * @param {Display} display
 * @param {...Partial<RunEvent>} ending
 */
function afterFiveCalls(display, ...ending) {
  /** @type {Partial<RunEvent>[]} */
  const calls = [1, 2, 3, 4, 5].map((tag) => ({
    kind: 'input',
    node: 7,
    name: 'Call',
    content: { tag, body: `call ${tag}` },
  }));
  return endOf(display, [7], [...calls, ...ending]);
}

/** @type {(name: string, tag: number) => Partial<RunEvent>} */
const outcome = (name, tag) => ({ kind: 'emit', node: 7, name, content: { tag, result: 'x' } });

check('a client shows the call that has ended last, however many have begun since', () => {
  const display = displayWith({ topic }, { 7: 'client' });
  const end = afterFiveCalls(display, outcome('Returned', 1));
  assertIncludes(cardText(display, end), 'call 1 | returned "x"');
});

check('a client shows the call that the explanation names, however many have begun since', () => {
  const cited = new Citations({ steps: [0] });
  const display = displayWith({ topic }, { 7: 'client' }, { cited });
  assertIncludes(cardText(display, afterFiveCalls(display)), 'call 1 | waiting');
});

finishReport();
