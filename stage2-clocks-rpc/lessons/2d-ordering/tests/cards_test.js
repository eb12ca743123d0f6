// Tests the board that compares the members' deliveries.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
import { present } from '../../../../viewer/page/util/lists.js';
import { endOf } from '../../../../viewer/tests/support/cards.js';
import { displayWith } from '../../../../viewer/tests/support/displays.js';
import { assertEqual, check, finishReport } from '../../../../viewer/tests/support/report.js';
import { topic } from '../cards/topic.js';

check('the deliveries of a member that lags still line up with the others', () => {
  const display = displayWith({ topic }, { 1: 'member', 2: 'member' });
  /** @type {(node: number, text: string) => Partial<RunEvent>} */
  const delivery = (node, text) => ({
    kind: 'emit',
    node,
    name: 'Delivered',
    content: { from: 1, text },
  });
  const end = endOf(
    display,
    [1, 2],
    [
      { kind: 'input', node: 1, name: 'Multicast', content: { text: 'a' } },
      delivery(1, 'a'),
      delivery(2, 'a'),
      delivery(1, 'b'),
    ],
  );

  const [, ...members] = present(topic.cards?.board?.(end) ?? []);
  const looks = members.map(({ chips }) => chips.map(({ look }) => look));
  assertEqual(looks, [
    ['cell good', 'cell good'],
    ['cell good', 'cell vacant'],
  ]);
});

finishReport();
