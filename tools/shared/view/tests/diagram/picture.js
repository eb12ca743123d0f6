// Tests what a diagram shows before the reader does anything.

/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { isLinkChange, numberOf } from '../../page/run/events.js';
import { copyCount } from '../../page/run/messages.js';
import { ascending, range } from '../../page/util/lists.js';
import { assert, assertEqual, check, inform } from '../support/report.js';
import { assertNothingHasRun, click, find, textsOf } from '../support/user.js';
import { assertInView } from './pointer.js';

/** @param {RunPage} page */
export function checkOpening({ activePane: pane, comparison }) {
  const { head, failure, internalEvents } = pane.run;

  check('nothing from the trace has run', assertNothingHasRun);
  check('the title is shown as it is', () =>
    assertEqual(find('h1').firstChild?.textContent, head.title),
  );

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

/** @param {RunPage} page */
export function checkPicture({ activePane: { run, layout } }) {
  const { arrows } = layout.spans;

  check('every copy of every message is drawn', () => {
    const total = run.messages.reduce((sum, message) => sum + copyCount(message), 0);
    assertEqual(arrows.length, total);
  });

  check('no message arrives above where it was sent', () => {
    assertEqual(arrows.filter(({ top, bottom }) => bottom < top).length, 0);
  });

  check('no two marks are on each other', () => {
    const taken = new Set();
    for (const event of run.events) {
      if (isLinkChange(event) || event.kind === 'lose') continue;

      const place = `${run.laneOf(event)} ${event.node} ${layout.rows.y(event)}`;
      assert(!taken.has(place), `${numberOf(event)} is on an earlier event`);
      taken.add(place);
    }
  });
}

/** @param {RunPage} page */
export function checkLongRun({ activePane: pane }) {
  check('a frame looks only at what can be seen', () => {
    const { length } = pane.layout.rows.instantsBetween(1e6, 1e6 + 900);
    assert(length < 200, `it looks at ${length} instants`);
  });

  const timesMs = range(100).map((frame) => {
    pane.scroller.scrollTop = frame * 20_000;
    const begin = performance.now();
    pane.paintNow();
    return performance.now() - begin;
  });

  const sorted = ascending(timesMs).map((time) => time.toFixed(1));
  inform(`a frame takes ${sorted[50]} ms, at most ${sorted[99]} ms`);
}
