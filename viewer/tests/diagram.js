// Tests the space-time diagram of whichever run the page has.

/** @import {RunPage} from '../page/viewer/run_page.js' */
import { isShowingScene } from '../page/viewer/mode.js';
import { checkClients, checkLinearization } from './diagram/clients.js';
import { checkComparison, checkFilters, checkTools } from './diagram/controls.js';
import { checkLongRun, checkOpening, checkPicture } from './diagram/picture.js';
import { checkClicks, checkKeys, checkPanel } from './diagram/selection.js';
import { finishReport, started } from './support/report.js';
import { find } from './support/user.js';

const minEventsOfLongRun = 50_000;

/** @type {RunPage} */
const page = await started();
const { run } = page.activePane;
if (isShowingScene()) find('#toggle').click();

// The checks of the opening come first, since the others scroll and select.
checkOpening(page);
checkPicture(page);
checkKeys(page);
checkClicks(page);
checkPanel(page);
checkFilters(page);
checkTools(page);

if (run.operations.length > 0) checkClients(page);
if (run.operations.some(({ effect }) => effect)) checkLinearization(page);
if (page.comparison) checkComparison(page);
if (run.events.length >= minEventsOfLongRun) checkLongRun(page);
finishReport();
