// Checks that the cards make the puzzle's point.

/** @import {PuzzlePage} from '../../../../viewer/page/game/puzzle/puzzle_page.js' */
import { assert, check, finishReport, started } from '../../../../viewer/tests/support/report.js';
import { textsOf } from '../../../../viewer/tests/support/user.js';

/** @type {PuzzlePage} */
const page = await started();
page.go(page.game.table.solution ?? []);

check("the leader's card shows that it has only two votes", () => {
  const text = textsOf('.card').join(' ');
  assert(/2 of 5 votes/.test(text), `the cards say ${text}`);
});

finishReport();
