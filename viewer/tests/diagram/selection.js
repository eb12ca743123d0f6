// Tests how the reader selects events, and what the page then shows.

/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { relationTo } from '../../page/run/causality.js';
import { numberOf } from '../../page/run/events.js';
import { assert, assertEqual, assertIncludes, check } from '../support/report.js';
import { find, press } from '../support/user.js';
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

  const effect = run.events.findLast(
    ({ kind, node, index }) => kind === 'send' && !run.isDown(node, index),
  );
  const since = effect && run.stateAt(effect.node, effect.index).since;
  if (since) {
    check('a state leads to the event that made it', () => {
      page.goTo(effect);
      find('#panel h3 .link').click();
      assertChosen(pane, since);
      assertIncludes(find('#panel').textContent, 'Its state after this');
    });
  }
}
