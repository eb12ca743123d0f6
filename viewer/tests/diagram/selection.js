// Tests how the reader selects events, and what the page then shows.

/** @import {RunEvent} from '../../page/run/events.js' */
/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { relationTo } from '../../page/run/causality.js';
import { numberOf } from '../../page/run/events.js';
import { findAll } from '../../page/util/dom.js';
import { assert, assertEqual, assertIncludes, check, inform } from '../support/report.js';
import { click, find, press } from '../support/user.js';
import { assertChosen, assertInView, clickAt } from './pointer.js';

const maxClickedEvents = 12;

/** The middle of an arrow of at most this height is on the screen along with its start. */
const maxArrowHeight = 300;

/**
 * Checks the keys that select events. Each check starts where the previous one has ended.
 * @param {RunPage} page
 */
export function checkKeys({ activePane: pane }) {
  const { events, failure } = pane.run;

  check('f goes to the failure and shows it', () => {
    assert(failure, 'the run is empty');
    press('f');
    assertInView(pane, failure);
    assertIncludes(find('#panel h2').textContent, `${numberOf(failure)} `);
  });

  check('Escape ends the selection', () => {
    press('Escape');
    assertChosen(pane, null);
  });

  check('j and k step through all events', () => {
    for (const key of ['j', 'j', 'k']) press(key);
    assertChosen(pane, events[0]);
  });
}

/**
 * Checks that symbols and arrows can be clicked.
 * @param {RunPage} page
 */
export function checkClicks({ activePane: pane }) {
  const { run, layout } = pane;

  check('a click on a symbol chooses its event', () => {
    const marked = run.events
      .slice(0, maxClickedEvents)
      .filter((event) => event.kind !== 'lose' && run.laneOf(event) >= 0);
    for (const event of marked) {
      pane.center(event);
      clickAt(pane, layout.eventX(event), layout.rows.y(event));
      assertChosen(pane, event);
    }
  });

  const arrow = layout.spans.arrows.find(
    ({ end, top, bottom }) =>
      end?.kind === 'deliver' && end.peer !== end.node && bottom - top < maxArrowHeight,
  );
  if (!arrow?.end) return;
  const { message, end: arrival } = arrow;
  const { send } = message;

  check('a click on an arrow chooses its message', () => {
    pane.center(send);
    const middleX = ((layout.nodeX(send.node) ?? 0) + (layout.nodeX(send.peer) ?? 0)) / 2;
    clickAt(pane, middleX, (arrow.top + arrow.bottom) / 2);
    assert(pane.chosen && run.messageOf.get(pane.chosen) === message, 'it chose something else');
  });

  check('an arrival is in the future of its send', () => {
    assertEqual(relationTo(run, send, arrival), 'future');
    assertEqual(relationTo(run, arrival, send), 'past');
  });
}

/**
 * Checks the side panel, as far as the run has suitable events.
 * @param {RunPage} page
 */
export function checkPanel(page) {
  const pane = page.activePane;
  const { run } = pane;

  const printing = run.events.find(({ printed }) => printed !== '');
  if (printing) {
    check('the panel shows what a handler printed', () => {
      page.goTo(printing);
      assertEqual(find('.printed').textContent, printing.printed);
    });
  }

  const message = run.messages.findLast(({ send, arrivals }) => send.cause && arrivals.length > 0);
  const arrival = message?.arrivals.find(({ kind }) => kind === 'deliver');
  if (message && arrival) {
    check('a step leads to the one that has sent its message', () => {
      page.goTo(arrival);
      const rows = findAll(document, '#panel .facts tr');
      find(
        '.link',
        rows.find(({ textContent }) => textContent.startsWith('sent in step')),
      ).click();
      assertChosen(pane, message.send.cause);
    });
  }

  const step = run.events.findLast((event) => run.states.changesIn(event, 'view')?.length);
  if (step && !page.comparison) checkHistory(page, step);
}

/**
 * @param {RunPage} page
 * @param {RunEvent} step one that changes its node's view
 */
function checkHistory(page, step) {
  const pane = page.activePane;

  check('a value leads to the step that has set it, and the keyboard continues there', () => {
    page.goTo(pane.run.events[pane.run.endOfStep(step.index)]);
    const begin = performance.now();
    findAll(document, '[data-layer="view"] .value:has(mark)').at(-1)?.click();
    inform(`a value's history takes ${(performance.now() - begin).toFixed(0)} ms`);

    assertChosen(pane, step);
    assert(document.activeElement === find('#history [aria-current]'), 'the focus is elsewhere');
  });

  check('each entry of a history leads to its step', () => {
    const entry = find('#history .value');
    entry.click();
    assert(pane.chosen, 'nothing is selected');
    assertIncludes(entry.textContent, `${numberOf(pane.chosen)},`);
    click('close', find('#history'));
  });
}
