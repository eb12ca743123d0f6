// Tests the toolbar above a diagram, and the comparison of two runs.

/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { printable } from '../../page/json/format.js';
import { findAll } from '../../page/util/dom.js';
import { assert, assertEqual, check } from '../support/report.js';
import { click, find, press } from '../support/user.js';
import { assertChosen, assertInView } from './pointer.js';

/** @param {RunPage} page */
export function checkFilters(page) {
  const pane = page.activePane;

  check('without compact gaps there are no breaks', () => {
    click('compact idle gaps');
    assertEqual(pane.layout.rows.breaks.length, 0);
    click('compact idle gaps');
  });

  const name = pane.run.messages.at(0)?.send.name;
  if (name === undefined) return;

  check('search finds and n goes there', () => {
    page.search.field.value = printable(name);
    page.search.update();
    press('Escape');
    press('n');
    assertChosen(
      pane,
      pane.run.events.find((event) => event.name.includes(name)),
    );
  });

  check('a hidden message is gone, and comes back', () => {
    const arrowCount = () =>
      pane.layout.spans.arrows.filter(({ message }) => message.send.name === name).length;
    const before = arrowCount();

    click(`${printable(name)} (`);
    assertEqual(arrowCount(), 0);
    click(`${printable(name)} (`);
    assertEqual(arrowCount(), before);
  });
}

/** @param {RunPage} page */
export function checkTools({ activePane: { run } }) {
  check('the menu saves the run in each format', () => {
    /** @type {string[]} */
    const fileNames = [];
    HTMLAnchorElement.prototype.click = function () {
      fileNames.push(this.download);
    };
    for (const button of findAll(document, '.menu button')) button.click();

    const extensions = Object.values(run.exports).map(({ extension }) => extension);
    assertEqual(fileNames.length, extensions.length);
    assert(
      fileNames.every((name, k) => name.endsWith(`.${extensions[k]}`)),
      `it saves ${fileNames}`,
    );
  });

  check('help opens and closes', () => {
    press('?');
    assert(find('#help').hasAttribute('open'), 'it has not opened');
    press('?');
    assert(!find('#help').hasAttribute('open'), 'it has not closed');
  });
}

/** @param {RunPage} page */
export function checkComparison(page) {
  const [left, right] = page.panes;

  check('both runs show the first difference', () => {
    const { divergence } = left;
    assert(divergence !== null && divergence === right.divergence, 'they disagree about it');

    for (const pane of page.panes) {
      pane.center(pane.run.events[divergence]);
      assertInView(pane, pane.run.events[divergence]);
    }
  });

  check('what is chosen in one is chosen in the other', () => {
    page.goTo(left.run.events[8], left);
    assertChosen(right, right.run.events[8]);
  });

  check('o changes to the other run', () => {
    press('o');
    assert(page.activePane === right, 'the left one is still active');
  });
}
