// Checks that the cards make the puzzle's point.

/** @import {PuzzlePage} from '../../../../viewer/page/game/puzzle/puzzle_page.js' */
import { assert, check, finishReport, started } from '../../../../viewer/tests/support/report.js';
import { textsOf } from '../../../../viewer/tests/support/user.js';

/** @type {PuzzlePage} */
const page = await started();
page.go(page.game.table.solution ?? []);

check("the server's card counts both executions", () => {
  const text = textsOf('.card').join(' ');
  assert(/executions of "call \d" ?2/.test(text), `the cards say ${text}`);
});

finishReport();
