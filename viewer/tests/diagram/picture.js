// Tests what a diagram shows before the reader does anything.

/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { isLinkChange, numberOf } from '../../page/run/events.js';
import { copyCount } from '../../page/run/messages.js';
import { ascending, range } from '../../page/util/lists.js';
import { assert, assertEqual, assertIncludes, check, inform } from '../support/report.js';
import { assertNothingHasRun, click, find, textsOf } from '../support/user.js';
import { assertInView } from './pointer.js';

/** A screenful in the middle of a long run, and a generous bound on the instants that fit in it. */
const screenful = { top: 1_000_000, height: 900, maxInstants: 200 };

const timedFrameCount = 100;
const pixelsBetweenFrames = 20_000;

/**
 * Checks the header, and the part of the run at which the page opens.
 * @param {RunPage} page
 */
export function checkOpening({ activePane: pane, comparison }) {
  const { head, failure, internalEvents } = pane.run;

  check('no markup from the trace has been executed', assertNothingHasRun);
  check('the title is shown as it is', () => assertIncludes(find('h1').textContent, head.title));

  if (head.violation && !comparison) {
    check('it opens at the failure', () => assertInView(pane, failure));
  }

  if (head.title.startsWith('PrimaryBackup')) {
    check('the legend has the roles', () =>
      assertEqual(textsOf('.roles span'), ['primary', 'backup']),
    );
  }

  if (head.groups.length === 0) return;
  check('a group is one column without its internal events, until it is unfolded', () => {
    const observe = () => ({
      columns: pane.layout.columns.length - head.clients.length,
      hasInternals: [...internalEvents].some((event) => pane.layout.rows.isShown(event)),
    });

    assertEqual(observe(), { columns: head.groups.length, hasInternals: false });
    click('fold groups');
    assertEqual(observe(), { columns: head.nodes.length, hasInternals: true });
  });
}

/**
 * Checks that the layout is complete, and that it never hides one event behind another.
 * @param {RunPage} page
 */
export function checkPicture({ activePane: { run, layout } }) {
  const { arrows } = layout.spans;

  check('every copy of every message is drawn', () => {
    const total = run.messages.reduce((sum, message) => sum + copyCount(message), 0);
    assertEqual(arrows.length, total);
  });

  check('no message arrives above where it was sent', () => {
    assertEqual(arrows.filter(({ top, bottom }) => bottom < top).length, 0);
  });

  check('no two symbols overlap', () => {
    const taken = new Set();
    for (const event of run.events) {
      if (isLinkChange(event) || event.kind === 'lose') continue;

      const place = `${run.laneOf(event)} ${event.node} ${layout.rows.y(event)}`;
      assert(!taken.has(place), `${numberOf(event)} is on an earlier event`);
      taken.add(place);
    }
  });
}

/**
 * Checks that painting a long run doesn't visit all of it, and reports how long a frame takes.
 * @param {RunPage} page
 */
export function checkLongRun({ activePane: pane }) {
  check('a frame looks only at what can be seen', () => {
    const { top, height, maxInstants } = screenful;
    const { length } = pane.layout.rows.instantsBetween(top, top + height);
    assert(length < maxInstants, `it looks at ${length} instants`);
  });

  const timesMs = range(timedFrameCount).map((frame) => {
    pane.scroller.scrollTop = frame * pixelsBetweenFrames;
    const begin = performance.now();
    pane.paintNow();
    return performance.now() - begin;
  });

  const median = ascending(timesMs)[timedFrameCount / 2];
  inform(`a frame takes ${median.toFixed(1)} ms, at most ${Math.max(...timesMs).toFixed(1)} ms`);
}
