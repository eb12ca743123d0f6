// The keys of a game, and its help.

/** @import {Shortcut} from '../viewer/shortcuts.js' */
/** @import {Controller, GameView} from './game_view.js' */
import { findAll } from '../util/dom.js';
import { Shortcuts } from '../viewer/shortcuts.js';

const visibleButtons = ':is(.actions, .remark, .moves:not([hidden])) button:enabled';

/**
 * Installs the keyboard shortcuts, and returns them so that the page can offer their help.
 * @param {GameView} view
 * @param {Controller} controller
 */
export function listenToGameKeys(view, controller) {
  const next = () => moveFocus(view.board, 1);
  const previous = () => moveFocus(view.board, -1);
  const closePanel = () => view.diagram.inspect(null);

  /** @type {Shortcut[]} */
  const shortcuts = [
    { label: 'j ↓', meaning: 'next button', actions: { j: next, ArrowDown: next } },
    { label: 'k ↑', meaning: 'previous button', actions: { k: previous, ArrowUp: previous } },
    { label: 'Enter', meaning: 'make that move', actions: {} },
    { label: 'u', meaning: 'undo', actions: { u: () => view.undo() } },
    ...controller.shortcuts,
    { label: 'Esc', meaning: 'back to the cards; close this', actions: { Escape: closePanel } },
  ];

  const clickEffect = controller.clickVerb === 'deliver' ? 'delivers' : 'drops';
  return new Shortcuts(shortcuts, [
    'You are the network and the clock. Unless the game is running by itself, nothing happens ' +
      'until you choose it: a timer fires when you like, and a message may stay in flight forever.',
    `Each node has a card with its state. A click on a message ${clickEffect} it. The button ` +
      'that begins with “from”, among the receiver’s moves, always delivers it.',
    'The space-time diagram has a line for each node, and time goes down. Click an event to see ' +
      'its details.',
  ]);
}

/**
 * Focuses the next or previous button, wrapping around at either end.
 * @param {HTMLElement} board
 * @param {1 | -1} direction
 */
function moveFocus(board, direction) {
  // Whatever has the focus is included, so that we can continue from a tray.
  const stops = findAll(board, `${visibleButtons}, :focus`);
  const current = stops.findIndex((stop) => stop.matches(':focus'));
  const neighbor = current >= 0 ? stops[current + direction] : undefined;

  // Without a focus, or past either end, we start over at the first or last button.
  const start = direction === 1 ? stops.at(0) : stops.at(-1);
  (neighbor ?? start)?.focus();
}
