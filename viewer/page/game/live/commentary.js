// The texts and tools around a live game.

/** @import {Display} from '../../display.js' */
/** @import {Commentary} from '../game_view.js' */
/** @import {LiveTable} from '../table.js' */
/** @import {Snapshot, Transport} from './session.js' */
import { withTags } from '../../text/prose.js';
import { element } from '../../util/dom.js';
import { separated } from '../../util/lists.js';
import { button } from '../../util/widgets.js';

/** @typedef {{play: (name: string) => unknown, wait: (durationMs: number) => unknown}} Clock */

const waits = { '100ms': 100, '1s': 1000, '10s': 10_000 };

const adviceOnControls =
  ' If it is too fast, use Step. While the clock is stopped, you can also fire timers, and ' +
  'deliver messages in any order.';

/**
 * Returns what the page says about a game whose clock is stopped.
 * @param {Snapshot} snapshot
 * @param {Display} display
 * @param {{taskList: HTMLElement, transport: Transport} & Clock} page
 * @returns {Commentary}
 */
export function commentOn({ game: { table }, verdict }, { names }, page) {
  const { taskList, transport } = page;
  const isOver = verdict !== '';
  const ending = isOver ? element('p', { class: 'verdict bad' }, `✕ ${verdict}`) : null;

  return {
    introduction: [
      element('p', {}, withTags(table.story, names)),
      taskList,
      element('p', {}, element('b', {}, 'Click a message to drop it.'), adviceOnControls),
      linksToOtherGames(table, transport),
    ],
    tools: isOver ? [] : timeButtons(page),
    facts: [],
    outcome: [ending ?? pruningNotice(table)],
    isOver,
    offersOtherEndings: true,
  };
}

/**
 * Returns the buttons that let time pass.
 * @param {Clock} clock
 */
function timeButtons({ play, wait }) {
  const waitButtons = Object.entries(waits).map(([label, durationMs]) =>
    button(`wait ${label}`, () => wait(durationMs)),
  );

  const delayButton = button('delay all by 100ms', () => play('wait.100'));
  delayButton.title = 'Advance the clocks, but hold back every message and timer';
  return [...waitButtons, delayButton];
}

/**
 * @param {LiveTable} table
 * @param {Transport} transport
 */
function linksToOtherGames({ models, model }, transport) {
  const others = models.filter((name) => name !== model);
  if (others.length === 0) return null;

  const links = others.map((name) => element('a', { href: transport.addressOfGame(name) }, name));
  return element('p', { class: 'quiet' }, 'Other games: ', ...separated(links, ', '));
}

/** @param {LiveTable} table */
function pruningNotice({ pruned_by: condition }) {
  if (!condition) return null;

  const notice = 'Nothing is checked anymore, because this run has left the model’s bounds';
  return element('p', {}, `${notice}: ${condition}.`);
}
