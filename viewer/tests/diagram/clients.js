// Tests the bars of clients' operations, and the linearizability checker's marks on them.

/** @import {Bar} from '../../page/diagram/layout/bars.js' */
/** @import {Operation} from '../../page/run/operations.js' */
/** @import {RunPage} from '../../page/viewer/run_page.js' */
import { endOfClientLink } from '../../page/diagram/paint/messages.js';
import { outlineOf } from '../../page/diagram/paint/operations.js';
import { numberOf } from '../../page/run/events.js';
import { durationText } from '../../page/text/format.js';
import { range } from '../../page/util/lists.js';
import { assert, assertEqual, assertIncludes, check } from '../support/report.js';
import { click, find, press } from '../support/user.js';
import { assertChosen, clickAt } from './pointer.js';

// A long run has too many operations to visit them all, or to compare all pairs of them.
const maxVisitedOperations = 10;
const maxComparedBars = 500;

/** Where we click: just inside an edge, and far enough down to miss the symbol and the bar. */
const clickOffset = { fromEdge: 3, intoBody: 20, intoTail: 30 };

/**
 * Checks a run in which clients have made calls.
 * @param {RunPage} page
 */
export function checkClients(page) {
  const pane = page.activePane;
  const operations = pane.run.operations.filter(({ call }) => pane.run.laneOf(call) >= 0);
  checkBars(page);
  if (operations.length === 0) return;

  check('a click on a bar chooses its operation', () =>
    assertClickable(page, operations[0], 'body'),
  );

  const open = operations.find(({ result }) => !result);
  if (open) {
    check('a click on an open bar chooses its operation', () =>
      assertClickable(page, open, 'body'),
    );
    check('a click on a tail chooses its operation', () => assertClickable(page, open, 'tail'));
  }

  check('an operation shows its outcome, its duration, and who was asked', () => {
    for (const operation of operations.slice(0, maxVisitedOperations)) {
      page.goTo(operation.call);
      for (const fact of expectedFacts(page, operation)) {
        assertIncludes(find('.facts').textContent, fact);
      }
    }
  });

  checkClientControls(page, operations[0]);
}

/**
 * Checks a history that the linearizability checker has rejected.
 * @param {RunPage} page
 */
export function checkLinearization(page) {
  const { run, layout } = page.activePane;
  /** @param {Bar} bar */
  const numberOfPoint = ({ operation }) => operation.effect?.number ?? 0;
  const placed = layout.bars.all.filter(({ operation }) => operation.effect);
  placed.sort((one, other) => numberOfPoint(one) - numberOfPoint(other));

  check('an operation takes effect within its bar, in the order of their numbers', () => {
    let previousY = -1;
    for (const { top, bottom, effectY } of placed) {
      assert(effectY !== null && top <= effectY && effectY <= bottom, 'a point is outside its bar');
      assert(effectY > previousY, 'a point is above the one before');
      previousY = effectY;
    }
  });

  check('an operation says when it takes effect, and the resulting state', () => {
    const { call, effect } = placed[0].operation;
    page.goTo(call);
    assertIncludes(find('.facts').textContent, `as number 1; then ${effect?.stateAfter}`);
  });

  check('the operation that cannot be linearized is red and says why', () => {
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
  });

  check('no bar is upside down', () => {
    for (const { operation, top, bodyBottom, bottom } of bars) {
      assert(top < bottom && bodyBottom <= bottom, `that of ${numberOf(operation.call)} is`);
    }
  });

  check('bars of one client stand side by side', () => {
    const boxes = bars
      .slice(0, maxComparedBars)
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
      assert(hasEnds && top <= bottom, `the arrow from ${numberOf(from)} is misplaced`);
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

  const shapeCount = () => pane.layout.bars.all.length + pane.layout.spans.clientLinks.length;
  const fullCount = shapeCount();

  check('all clients can be hidden, and come back', () => {
    click('all clients');
    assertEqual(shapeCount(), 0);

    click('all clients');
    assertEqual(shapeCount(), fullCount);
  });

  check('one client can be hidden, and comes back', () => {
    click(`client ${call.node}`);
    const hasBar = pane.layout.bars.all.some(({ lane }) => lane === run.laneOf(call));
    assert(!hasBar, 'it still has a bar');

    click(`client ${call.node}`);
    assertEqual(shapeCount(), fullCount);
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

    // A run numbers the lanes of its nodes first. A history has only clients.
    const firstClientLane = nodes.length;
    const rightmostLane = nodes.length > 0 ? nodes.length - 1 : clients.length - 1;

    page.goTo(call);
    assertEqual(laneAtEdge('ArrowLeft'), firstClientLane);
    assertEqual(laneAtEdge('ArrowRight'), rightmostLane);
  });
}

/**
 * @param {RunPage} page
 * @param {Operation} operation
 * @param {'body' | 'tail'} target
 */
function assertClickable({ activePane: pane }, operation, target) {
  // Ending the selection can close the panel, which moves the bars.
  press('Escape');
  pane.center(operation.call);

  const bar = pane.layout.bars.of(operation);
  const box = pane.layout.lanes.boxOf(bar);
  assert(bar && box, 'it has no bar');

  const { fromEdge, intoBody, intoTail } = clickOffset;
  if (target === 'tail') {
    clickAt(pane, box.tailX, Math.min(bar.bodyBottom + intoTail, bar.bottom - fromEdge));
  } else {
    const middleY = (bar.top + bar.bodyBottom) / 2;
    clickAt(pane, box.x + box.width - fromEdge, Math.min(bar.top + intoBody, middleY));
  }
  assertChosen(pane, operation.call);
}

/**
 * Returns pieces of the facts' text, in which nothing separates a cell from the next one.
 * @param {RunPage} page
 * @param {Operation} operation
 */
function expectedFacts({ activePane: { run } }, { call, result, outcome }) {
  const inputs = run.clientLinks.filter(({ from }) => from === call);
  const links = inputs.map(({ to }) => `leads to${numberOf(to)}`);

  if (!result) return [...links, 'unknown', `open for${durationText(run.head.end - call.at)}`];
  return [...links, outcome, `duration${durationText(result.at - call.at)}`, numberOf(result)];
}
