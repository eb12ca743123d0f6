// Tests the bars of clients' operations, and the linearizability checker's marks on them.

/** @import {Operation} from '../../page/run/operations.js' */
/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { endOfClientLink } from '../../page/diagram/paint/messages.js';
import { outlineOf } from '../../page/diagram/paint/operations.js';
import { numberOf } from '../../page/run/events.js';
import { durationText } from '../../page/text/format.js';
import { present, range } from '../../page/util/lists.js';
import { assert, assertEqual, assertIncludes, check } from '../support/report.js';
import { click, find, press } from '../support/user.js';
import { assertChosen, clickAt } from './pointer.js';

/** @param {RunPage} page */
export function checkClients(page) {
  const pane = page.activePane;
  const operations = pane.run.operations.filter(({ call }) => pane.run.laneOf(call) >= 0);
  checkBars(page);
  if (operations.length === 0) return;

  check('a click on a bar or its tail chooses the operation', () => {
    const open = operations.find(({ result }) => !result);
    for (const operation of present([operations[0], open])) clickOn(page, operation, 'body');
    if (open) clickOn(page, open, 'tail');
  });

  check('an operation shows its outcome, its duration, and who was asked', () => {
    for (const operation of operations.slice(0, 10)) {
      page.goTo(operation.call);
      for (const fact of expectedFacts(page, operation)) {
        assertIncludes(find('.facts').textContent, fact);
      }
    }
  });

  checkClientControls(page, operations[0]);
}

/** @param {RunPage} page */
export function checkLinearization(page) {
  const { run, layout } = page.activePane;
  const placed = layout.bars.all.filter(({ operation }) => operation.effect);
  placed.sort(
    (one, other) => (one.operation.effect?.number ?? 0) - (other.operation.effect?.number ?? 0),
  );

  check('an operation takes effect within its bar, in the order of their numbers', () => {
    let previousY = -1;
    for (const { top, bottom, effectY } of placed) {
      assert(effectY !== null && top <= effectY && effectY <= bottom, 'a point is outside its bar');
      assert(effectY > previousY, 'a point is above the one before');
      previousY = effectY;
    }
  });

  check('an operation says when it takes effect, and what there is then', () => {
    const { call, effect } = placed[0].operation;
    page.goTo(call);
    assertIncludes(find('.facts').textContent, `as number 1; then ${effect?.stateAfter}`);
  });

  check('the one that nothing explains is red and says why', () => {
    const unexplained = run.operations.find(({ whyUnexplained }) => whyUnexplained);
    assert(unexplained?.whyUnexplained, 'every operation is explained');
    page.goTo(unexplained.call);
    assertEqual(outlineOf(unexplained).color, 'red');
    assertIncludes(find('.facts').textContent, unexplained.whyUnexplained);
  });
}

/** @param {RunPage} page */
function checkBars({ activePane: { run, layout } }) {
  const bars = layout.bars.all;

  check('every operation of a client has a bar', () => {
    assertEqual(bars.length, run.events.filter(({ kind }) => kind === 'call').length);
    assert(
      bars.every(({ top, bodyBottom, bottom }) => top < bottom && bodyBottom <= bottom),
      'a bar is upside down',
    );
  });

  check('bars of one client stand side by side', () => {
    const boxes = bars
      .slice(0, 500)
      .map((bar) => ({ x: 0, width: 0, ...bar, ...layout.lanes.boxOf(bar) }));
    for (const [position, one] of boxes.entries()) {
      const concurrent = boxes
        .slice(position + 1)
        .filter(({ lane, top }) => lane === one.lane && top < one.bodyBottom);
      const areApart = concurrent.every(
        ({ x, width }) => one.x + one.width <= x || x + width <= one.x,
      );
      assert(areApart, `a later bar is on ${numberOf(one.operation.call)}`);
    }
  });

  check('an arrow joins a client and a node, downward', () => {
    assertEqual(layout.spans.clientLinks.length, run.clientLinks.length);
    for (const { from, to, top, bottom } of layout.spans.clientLinks) {
      const hasEnds =
        endOfClientLink(layout, from) !== null && endOfClientLink(layout, to) !== null;
      assert(hasEnds && top <= bottom, `the arrow from ${numberOf(from)} doesn't`);
    }
  });
}

/**
 * @param {RunPage} page
 * @param {Operation} operation
 */
function checkClientControls(page, { call }) {
  const pane = page.activePane;
  const { run } = pane;

  check('clients can be hidden and come back', () => {
    const shapeCount = () => pane.layout.bars.all.length + pane.layout.spans.clientLinks.length;
    const before = shapeCount();

    click('all clients');
    assertEqual(shapeCount(), 0);
    click('all clients');

    click(`client ${call.node}`);
    assert(
      pane.layout.bars.all.every(({ lane }) => lane !== run.laneOf(call)),
      'it still has a bar',
    );
    click(`client ${call.node}`);
    assertEqual(shapeCount(), before);
  });

  check('search finds what clients do', () => {
    page.search.field.value = `client ${call.node} calls`;
    page.search.update();
    assert([...pane.found][0] === call, 'the first match is not the first call');
  });

  check('the keys go from lane to lane, with clients on the left', () => {
    const { nodes, clients } = run.head;
    /** @param {string} key */
    const laneAtEdge = (key) => {
      for (const _ of range(run.lanes.length)) press(key);
      return pane.chosen && run.laneOf(pane.chosen);
    };

    page.goTo(call);
    assertEqual(laneAtEdge('ArrowLeft'), nodes.length);
    assertEqual(laneAtEdge('ArrowRight'), (nodes.length || clients.length) - 1);
  });
}

/**
 * @param {RunPage} page
 * @param {Operation} operation
 * @param {'body' | 'tail'} target
 */
function clickOn({ activePane: pane }, operation, target) {
  // Letting go can close the panel, which moves the bars.
  press('Escape');
  pane.center(operation.call);

  const bar = pane.layout.bars.of(operation);
  const box = pane.layout.lanes.boxOf(bar);
  assert(bar && box, 'it has no bar');

  if (target === 'tail') clickAt(pane, box.tailX, Math.min(bar.bottom - 2, bar.bodyBottom + 30));
  else clickAt(pane, box.x + box.width - 3, Math.min((bar.top + bar.bodyBottom) / 2, bar.top + 20));
  assertChosen(pane, operation.call);
}

/**
 * @param {RunPage} page
 * @param {Operation} operation
 */
function expectedFacts({ activePane: { run } }, { call, result, outcome }) {
  const inputs = run.clientLinks.filter(({ from }) => from === call);
  const links = inputs.map(({ to }) => `leads to${numberOf(to)}`);

  if (!result) return [...links, 'unknown', `open for${durationText(run.head.end - call.at)}`];
  return [...links, outcome, `duration${durationText(result.at - call.at)}`, numberOf(result)];
}
