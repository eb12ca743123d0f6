// Tests the toolbar above a diagram, and the comparison of two runs.

/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { printable } from '../../page/json/format.js';
import { findAll } from '../../page/util/dom.js';
import { assert, assertEqual, check } from '../support/report.js';
import { click, find, press } from '../support/user.js';
import { assertChosen, assertInView } from './pointer.js';

/**
 * Checks the controls that hide or find events.
 * @param {RunPage} page
 */
export function checkFilters(page) {
  const pane = page.activePane;

  check('without compact gaps there are no breaks', () => {
    click('compact idle gaps');
    assertEqual(pane.layout.rows.breaks.length, 0);
    click('compact idle gaps');
  });

  const name = pane.run.messages.at(0)?.send.name;
  if (name === undefined) return;

  check('the key n goes to the first match of a search', () => {
    page.search.field.value = printable(name);
    page.search.update();
    press('Escape');
    press('n');

    const firstMatch = pane.run.events.find((event) => event.name.includes(name));
    assertChosen(pane, firstMatch);
  });

  check('a hidden message is gone, and comes back', () => {
    const arrowCount = () =>
      pane.layout.spans.arrows.filter(({ message }) => message.send.name === name).length;
    const before = arrowCount();

    // The checkbox's label continues with the number of messages.
    const label = `${printable(name)} (`;

    click(label);
    assertEqual(arrowCount(), 0);

    click(label);
    assertEqual(arrowCount(), before);
  });
}

/**
 * Checks the export menu and the help.
 * @param {RunPage} page
 */
export function checkTools({ activePane: { run } }) {
  check('the menu saves the run in each format', () => {
    const fileNames = downloadsDuring(() => {
      for (const button of findAll(document, '.menu button')) button.click();
    });

    const extensions = Object.values(run.exports).map(({ extension }) => extension);
    assertEqual(fileNames.length, extensions.length);
    for (const [index, name] of fileNames.entries()) {
      assert(name.endsWith(`.${extensions[index]}`), `it saves ${name}`);
    }
  });

  check('help opens and closes', () => {
    press('?');
    assert(find('#help').hasAttribute('open'), 'it has not opened');
    press('?');
    assert(!find('#help').hasAttribute('open'), 'it has not closed');
  });
}

/**
 * Checks a page with two runs that begin alike.
 * @param {RunPage} page
 */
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
    const lastCommonIndex = (left.divergence ?? left.run.events.length) - 1;
    page.goTo(left.run.events[lastCommonIndex], left);
    assertChosen(right, right.run.events[lastCommonIndex]);
  });

  check('the key o switches to the other run', () => {
    press('o');
    assert(page.activePane === right, 'the left one is still active');
  });
}

/**
 * Returns the names of the files that the action would save, without saving them.
 * @param {() => void} action
 */
function downloadsDuring(action) {
  /** @type {string[]} */
  const fileNames = [];
  const { prototype } = HTMLAnchorElement;
  const originalClick = prototype.click;

  prototype.click = function () {
    fileNames.push(this.download);
  };
  try {
    action();
  } finally {
    prototype.click = originalClick;
  }
  return fileNames;
}
