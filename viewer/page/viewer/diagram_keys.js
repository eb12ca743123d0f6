// The keys that navigate a recorded run.

/** @import {Pane} from '../diagram/pane.js' */
/** @import {RunPage} from './run_page.js' */
/** @import {Shortcut} from './shortcuts.js' */
import { stepOf } from '../run/events.js';
import { findAll } from '../util/dom.js';
import { clamp } from '../util/geometry.js';
import { isShowingScene } from './mode.js';
import { Shortcuts } from './shortcuts.js';

const zoomStep = 1.5;

const introduction = [
  'Each node has a line, and time goes down. Simultaneous events are stacked in causal order. ' +
    'A gray break replaces a long idle period and shows its length.',
  'An arrow is a message. Left of a node’s line are the writes to its disk.',
  'On the left are the clients. A bar is an operation, from its call to its result. Concurrent ' +
    'operations are side by side. A thin arrow leads from a call to its node, and another one ' +
    'from the node’s output to the result. A bar without a result is dashed and fades.',
];

/**
 * Installs the keyboard shortcuts, and returns them so that the page can offer their help.
 * @param {RunPage} page
 */
export function listenToKeys(page) {
  /** @type {Shortcut[]} */
  const always = [
    {
      label: 'f',
      meaning: 'the failure, or else the last event',
      actions: { f: () => page.goToFailure() },
    },
    {
      label: 't',
      meaning: 'the next stop of the animation',
      actions: { t: () => page.player?.next() },
    },
  ];

  const isEnabled = () => !isShowingScene();
  const inDiagram = [...movementKeys(page), ...viewKeys(page)].map((key) => ({
    ...key,
    isEnabled,
  }));
  return new Shortcuts([...always, sceneKeys(page), ...inDiagram], introduction);
}

/**
 * @param {RunPage} page
 * @returns {Shortcut}
 */
function sceneKeys(page) {
  /** @param {1 | -1} direction */
  const move = (direction) => () => page.goTo(neighboringStep(page, direction));

  return {
    label: '← →',
    meaning: 'in the animation, the previous or next step',
    actions: { ArrowLeft: move(-1), ArrowRight: move(1) },
    isEnabled: isShowingScene,
  };
}

/**
 * Returns the step or fault before or after the player's. Effects belong to their steps.
 * @param {RunPage} page
 * @param {1 | -1} direction
 */
function neighboringStep({ player }, direction) {
  if (!player) return undefined;

  const steps = player.run.events.filter((event) => stepOf(event) === event);
  if (direction > 0) return steps.find(({ index }) => index > player.event.index);
  return steps.findLast(({ index }) => index < player.event.index);
}

/**
 * @param {RunPage} page
 * @returns {Shortcut[]}
 */
function movementKeys(page) {
  /** @param {1 | -1} direction */
  const step = (direction) => () => page.goTo(neighborInTime(page.activePane, direction));
  /** @param {1 | -1} direction */
  const stepAside = (direction) => () => page.goTo(neighborInSpace(page.activePane, direction));
  /** @param {1 | -1} direction */
  const findNext = (direction) => () => page.search.step(direction);

  return [
    { label: 'j ↓', meaning: 'next event', actions: { j: step(1), ArrowDown: step(1) } },
    { label: 'k ↑', meaning: 'previous event', actions: { k: step(-1), ArrowUp: step(-1) } },
    {
      label: '← →',
      meaning: 'the node or client to the left or right',
      actions: { ArrowLeft: stepAside(-1), ArrowRight: stepAside(1) },
    },
    { label: '/', meaning: 'search', actions: { '/': () => page.search.field.focus() } },
    {
      label: 'n N',
      meaning: 'next or previous match',
      actions: { n: findNext(1), N: findNext(-1) },
    },
  ];
}

/**
 * @param {RunPage} page
 * @returns {Shortcut[]}
 */
function viewKeys(page) {
  const stretch = () => page.zoomBy(zoomStep);
  const squeeze = () => page.zoomBy(1 / zoomStep);
  const dismiss = () => {
    for (const menu of findAll(document, '.menu[open]')) menu.removeAttribute('open');
    page.choose(page.activePane, null);
  };

  return [
    {
      label: '+ −',
      meaning: 'stretch or squeeze time',
      actions: { '+': stretch, '=': stretch, '-': squeeze },
    },
    { label: 'o', meaning: 'the other run, if there are two', actions: { o: () => page.swap() } },
    { label: 'Esc', meaning: 'end the selection; close this', actions: { Escape: dismiss } },
  ];
}

/**
 * Returns the next or previous event that is shown. Without a selection, we start at either end.
 * @param {Pane} pane
 * @param {1 | -1} direction
 */
function neighborInTime({ run, layout, chosen }, direction) {
  const shown = run.events.filter((event) => layout.rows.isShown(event));
  if (direction > 0) return shown.find(({ index }) => index > (chosen?.index ?? -1));
  return shown.findLast(({ index }) => index < (chosen?.index ?? Infinity));
}

/**
 * Returns the event on the neighboring lane that is closest to the selected one.
 * @param {Pane} pane
 * @param {1 | -1} direction
 */
function neighborInSpace({ run, layout, chosen }, direction) {
  const origin = chosen ?? run.events.at(0);
  if (!origin) return undefined;

  const { order } = layout.lanes;
  const place = order.indexOf(run.laneOf(origin));
  const lane = order[clamp(place + direction, 0, order.length - 1)];
  const candidates = run.events.filter(
    (event) => run.laneOf(event) === lane && layout.rows.isShown(event),
  );

  /** @param {{index: number}} event */
  const distanceTo = ({ index }) => Math.abs(index - origin.index);
  return candidates.sort((one, other) => distanceTo(one) - distanceTo(other)).at(0);
}
