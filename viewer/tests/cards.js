// Compares the cards of a failed run's page with its trace, at each stop and around each crash. The
// expectations come from the trace's own lines, without the page's indexes.

/** @import {RunPage} from '../page/viewer/run_page.js' */
import { findAll } from '../page/util/dom.js';
import { range, unique } from '../page/util/lists.js';
import { assert, assertEqual, check, finishReport, started } from './support/report.js';
import { assertWellFormed, find, textsOf } from './support/user.js';

const maxVisitedOutages = 12;
const maxClicksPerCard = 4;
const maxSlidEvents = 20;
const stepKinds = ['start', 'deliver', 'fire', 'input'];

/** @type {RunPage} */
const page = await started();
const { player, activePane: pane } = page;
const { run, display } = pane;
const { events } = run;

check('the page explains the failure', () => {
  assert(findAll(document, '#explanation li').length > 0, 'it lists no findings');
  assert(!/(\\u0000){6}/.test(find('#head').textContent), 'its header has binary data');
});

check('the diagram keeps the order of calls and results', () => {
  const { rows } = pane.layout;
  const lowest = { call: -Infinity, result: -Infinity };
  for (const event of events.filter((each) => rows.isShown(each))) {
    const { kind, index } = event;
    if (kind !== 'call' && kind !== 'result') continue;

    const other = kind === 'call' ? 'result' : 'call';
    assert(rows.y(event) > lowest[other], `#${index + 1} isn't below an earlier ${other}`);
    lowest[kind] = Math.max(lowest[kind], rows.y(event));
  }
});

if (run.handlers.length > 0) {
  check('every step has its handler', () => {
    // A node needn't have a start().
    for (const step of events.filter(({ kind }) => stepKinds.includes(kind) && kind !== 'start')) {
      assert(run.locationOf(step), `${step.name} at node ${step.node} has none`);
    }
  });
}

if (player) {
  const outages = events.filter(({ kind }) => kind === 'crash' || kind === 'restart');
  const visited = unique([
    ...player.stops.flatMap(({ focus }) => focus ?? []),
    ...outages.slice(-maxVisitedOutages),
  ]);
  if (player.scene.box.hidden) find('#toggle').click();

  check('the cards agree with the trace at every stop', () => {
    for (const event of visited) {
      page.goTo(event);
      assertWellFormed(player.scene.box.textContent);

      // A restart and its start are one moment.
      const isRestart = event.kind === 'restart' && events[event.index + 1]?.kind === 'start';
      const last = event.index + (isRestart ? 1 : 0);
      for (const [position, node] of run.head.nodes.entries()) {
        compareCard(player.scene.cards[position].box, node, last);
      }
    }
  });

  check('no card shows the middle of a handler', () => {
    for (const step of visited.filter(({ kind }) => stepKinds.includes(kind))) {
      const texts = range(run.endOfStep(step.index) - step.index + 1).map((offset) => {
        player.showCards(step.index + offset);
        return textsOf('.card, .overview', player.scene.box).join(' ');
      });
      assert(unique(texts).length === 1, `the cards vary during #${step.index + 1}`);
    }
  });

  check('the panel has the variables of the trace at every stop', () => {
    for (const step of visited.filter(({ kind, state }) => stepKinds.includes(kind) && state)) {
      page.goTo(step);
      compareVariables(step.node, step.index);
    }
  });

  check('a click on a value leads to the last step that has changed it', () => {
    for (const [position, node] of run.head.nodes.entries()) {
      const valuesOnCard = () => {
        page.goTo(run.failure);
        return findAll(player.scene.cards[position].box, 'button[data-field]');
      };
      for (const number of range(Math.min(valuesOnCard().length, maxClicksPerCard))) {
        compareClick(valuesOnCard()[number], node);
      }
    }
  });

  check('the slider visits every event once', () => {
    const last = run.failure?.index ?? 0;
    const first = Math.max(Number(player.slider.min) + 1, last - maxSlidEvents);
    for (const index of range(last + 1 - first).map((offset) => first + offset)) {
      player.slider.value = String(index);
      player.slider.dispatchEvent(new Event('input'));
      assertEqual([pane.chosen?.index, Number(player.slider.value)], [index, index]);
    }
  });

  check('the arrow keys move by one step', () => {
    const step = events.findLast(({ kind }) => stepKinds.includes(kind));
    page.goTo(step);
    player.button.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft', bubbles: true }));
    assert(player.event.index < (step?.index ?? 0), 'the player stays');

    player.button.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    assertEqual(player.event.index, step?.index);
  });

  check('the address keeps the place, and an earlier address restores it', () => {
    page.goTo(events[1]);
    page.bookmark.save();
    assertEqual([location.hash, page.bookmark.wasInScene], ['#event/2', true]);

    history.replaceState(history.state, '', '#event/1');
    dispatchEvent(new PopStateEvent('popstate'));
    assertEqual(player.event.index, 0);
  });
}
finishReport();

/**
 * Clicks a value on a node's card, and expects the step that ./lab replay --why would list last.
 * @param {HTMLElement} button
 * @param {number} node
 */
function compareClick(button, node) {
  const { field = '', subscript = '' } = button.dataset;
  /** @param {any} view */
  const valueIn = (view) => {
    const owner = [view, ...Object.values(view ?? {})].find((each) => each?.[field] !== undefined);
    const keys = field === 'values' ? [subscript.slice(1)] : subscript.split('.').slice(1);
    const value = (subscript ? keys : []).reduce((outer, key) => outer?.[key], owner?.[field]);
    return JSON.stringify(value);
  };

  // A crash erases the view.
  const end = run.endOfStep(run.failure?.index ?? 0);
  const versions = events
    .slice(0, end + 1)
    .filter((each) => each.node === node && (each.state !== undefined || each.kind === 'crash'));
  const current = valueIn(versions.at(-1)?.state);
  if (current === undefined) return;

  const setter = versions[versions.findLastIndex(({ state }) => valueIn(state) !== current) + 1];
  button.click();
  assertEqual(
    `${field}${subscript}: ${pane.chosen?.index}`,
    `${field}${subscript}: ${setter.index}`,
  );
}

/**
 * Returns what the trace says about a node after the event at index `last`.
 * @param {number} node
 * @param {number} last
 */
function replay(node, last) {
  /** @type {{isDown: boolean, view: any, members: any}} */
  const truth = { isDown: false, view: undefined, members: null };

  for (const event of events.slice(0, last + 1).filter((each) => each.node === node)) {
    if (event.kind === 'crash' || event.kind === 'fail') {
      truth.isDown = true;
      truth.view = undefined;
    }
    if (event.kind === 'restart' || event.kind === 'start') truth.isDown = false;
    if (event.state === undefined) continue;

    const { state, members } = JSON.parse(event.source);
    truth.view = state;
    if (members !== undefined) truth.members = members;
  }
  return truth;
}

/**
 * @param {HTMLElement} card
 * @param {number} node
 * @param {number} last
 */
function compareCard(card, node, last) {
  const { isDown, view } = replay(node, last);
  const place = `the card of node ${node} at #${last + 1}`;
  assert(card.matches('.down') === isDown, `${place} is wrong about whether the node is down`);

  const fields = findAll(card, '[data-field]');
  if (view === undefined) {
    assert(fields.length === 0, `${place} shows a state that doesn't exist: ${card.textContent}`);
    return;
  }

  for (const name of unique(fields.map(({ dataset }) => dataset.field ?? ''))) {
    const owner = [view, ...Object.values(view)].find((each) => each?.[name] !== undefined);
    assert(owner, `${place} shows ${name}, which the view doesn't have`);

    const shown = fields.filter(({ dataset }) => dataset.field === name);
    const text = shown.map(({ textContent }) => textContent).join(' ');
    const isDrawn = shown.some((field) => field.matches('.drawing'));
    if (isDrawn) continue;
    assert(agrees(text, owner[name]), `${place} says "${text}" about ${name}`);
  }
}

/**
 * Whether a text mentions a number or a word. Topics put other values into words of their own.
 * @param {string} text
 * @param {unknown} value
 */
function agrees(text, value) {
  if (typeof value === 'string' && /^[a-z]+$/.test(value)) return text.includes(value);
  if (!Number.isSafeInteger(value)) return true;

  const spellings = [String(value), display.names.tag(Number(value))];
  return text.split(/\W+/).some((word) => spellings.includes(word));
}

/**
 * Checks the names of the members, and the values of those that are numbers or flags.
 * @param {number} node
 * @param {number} last
 */
function compareVariables(node, last) {
  const members = Object.entries(replay(node, last).members ?? {});
  const rows = findAll(document, '[data-layer="members"] > li > .value');
  assertEqual(rows.length, members.length);

  for (const [name, value] of members) {
    const row = rows.find(({ dataset }) => dataset.path === name);
    assert(row, `${name} is missing at #${last + 1}`);

    const isSimple = Number.isSafeInteger(value) || typeof value === 'boolean';
    if (isSimple) assertEqual(row.textContent, `${name} ${value}`);
  }
}
