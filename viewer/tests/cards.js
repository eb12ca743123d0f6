// Compares the cards of a failed run's page with its trace, at each stop and around each crash. The
// expectations come from the trace's own lines, without the page's indexes.

/** @import {RunPage} from '../page/viewer/run_page.js' */
import { findAll } from '../page/util/dom.js';
import { range, unique } from '../page/util/lists.js';
import { assert, assertEqual, check, finishReport, started } from './support/report.js';
import { assertWellFormed, find, textsOf } from './support/user.js';

const maxVisitedOutages = 12;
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
}
finishReport();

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
