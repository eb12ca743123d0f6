// Tests which calls a client's card shows, and which one counts as overdue.

/** @import {Display} from '../../../../viewer/page/display.js' */
/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
import { Citations } from '../../../../viewer/page/run/citations.js';
import { cardText, endOf } from '../../../../viewer/tests/support/cards.js';
import { displayWith } from '../../../../viewer/tests/support/displays.js';
import {
  assertEqual,
  assertIncludes,
  check,
  finishReport,
} from '../../../../viewer/tests/support/report.js';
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

/**
 * Returns the tag of the overdue call, if the verdict names client 7.
 * @param {...Partial<RunEvent>} ending
 */
function overdueTagAfter(...ending) {
  const display = displayWith({ topic }, {}, { cited: new Citations({ nodes: [7] }) });
  return topic.overdueRequest?.(afterFiveCalls(display, ...ending))?.input.content.tag;
}

check('the oldest open call is overdue, even if an older one has timed out', () => {
  assertEqual(overdueTagAfter(outcome('Unknown', 1), outcome('Returned', 2)), 3);
});

check('once all calls have ended, the oldest one without a result is overdue', () => {
  const timeouts = [5, 2, 3, 4].map((tag) => outcome('Unknown', tag));
  assertEqual(overdueTagAfter(outcome('Returned', 1), ...timeouts), 2);
});

check('a call that is lost in a crash is not overdue', () => {
  assertEqual(overdueTagAfter({ kind: 'crash', node: 7 }), undefined);
});

check('a client shows the overdue call, however many have begun since', () => {
  const cited = new Citations({ overdueInput: 0 });
  const display = displayWith({ topic }, { 7: 'client' }, { cited });
  assertIncludes(cardText(display, afterFiveCalls(display)), 'call 1 | waiting');
});

finishReport();
