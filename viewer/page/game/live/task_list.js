// A sandbox's task, as a list of steps that are checked off as the player does them. Below the steps,
// it says what came of them, or why they have gone wrong.

/** @import {Display} from '../../display.js' */
/** @import {Obstacle, Progress, Task} from '../../topics/tasks.js' */
/** @import {Turn} from '../game.js' */
/** @import {Match} from '../match.js' */
import { unlessFieldsDiffer } from '../../topics/moment.js';
import { progressOf } from '../../topics/tasks.js';
import { announce, element, setChildren } from '../../util/dom.js';
import { button } from '../../util/widgets.js';

export class TaskList {
  box = element('section', { id: 'task', 'aria-label': 'Your task' });
  /** @type {string | undefined} damage that no invariant has reported */
  harm;

  /** Identifies what the box shows. */
  #shownState = '';
  /** Identifies the kinds of verdicts that it has. */
  #shownVerdicts = '';
  /** @type {{turn: Turn | undefined, progress: Progress} | undefined} */
  #completion;
  #startAgain;

  /** @param {() => unknown} startAgain */
  constructor(startAgain) {
    this.#startAgain = startAgain;
  }

  /**
   * @param {Match} match
   * @param {Display} display
   * @param {{game: string, hasFailed: boolean}} state a game that has broken a rule has its own verdict
   */
  show(match, display, { game, hasFailed }) {
    const task = display.part.topic.sandbox;
    if (!task) return;

    this.harm = unlessFieldsDiffer(() => task.harm?.(match.moment(display)));
    const isTaskOfGame = game === (task.game ?? 'sandbox');
    const progress = isTaskOfGame ? this.#progress(task, match, display) : { doneCount: 0 };
    const shown = hasFailed ? { doneCount: progress.doneCount } : progress;

    // Redrawing the same text for every move would keep the reader from selecting it.
    const state = JSON.stringify([shown, this.harm]);
    if (state === this.#shownState) return;
    this.#shownState = state;

    const items = task.steps.map(({ text }, index) => stepItem(text, index, shown.doneCount));
    const conclusion = this.#conclusion(shown, task);
    const setback =
      shown.setback && element('p', { class: 'setback' }, `${shown.setback} Try again.`);
    setChildren(this.box, isTaskOfGame && element('ol', {}, ...items), setback, conclusion);

    const news = conclusion ?? setback;
    if (news) announce(news.textContent);
    this.#scrollToNewVerdict(conclusion, shown);
  }

  /**
   * A completed task stays so unless the player undoes it.
   * @param {Task} task
   * @param {Match} match
   * @param {Display} display
   * @returns {Progress}
   */
  #progress(task, match, display) {
    const completion = this.#completion;
    if (completion?.turn && match.turns.includes(completion.turn)) return completion.progress;

    const progress = unlessFieldsDiffer(() => progressOf(task, match.moment(display)));
    this.#completion = progress?.outcome ? { turn: match.turns.at(-1), progress } : undefined;
    return progress ?? { doneCount: 0 };
  }

  /**
   * @param {Progress} progress
   * @param {Task} task
   */
  #conclusion({ outcome, obstacle }, { lesson }) {
    const children = [];
    if (this.harm) children.push(verdict('bad', `✕ ${this.harm}`));
    if (outcome) children.push(verdict('good', `✓ Done. ${outcome}`), element('p', {}, lesson));
    if (obstacle) {
      const advice = element(
        'p',
        {},
        button('Start again', this.#startAgain),
        ' or stop and undo.',
      );
      children.push(verdict('bad', `✕ ${obstacleText(obstacle)}`), advice);
    }
    return children.length > 0 ? element('div', { class: 'conclusion' }, ...children) : null;
  }

  /**
   * On a phone, a player who is watching the nodes can't see the task.
   * @param {HTMLElement | null} conclusion
   * @param {Progress} progress
   */
  #scrollToNewVerdict(conclusion, { outcome, obstacle }) {
    const verdicts = [outcome, obstacle, this.harm].map(Boolean).join();
    if (verdicts !== this.#shownVerdicts) conclusion?.scrollIntoView({ block: 'nearest' });
    this.#shownVerdicts = verdicts;
  }
}

/**
 * @param {string} text
 * @param {number} index
 * @param {number} doneCount
 */
function stepItem(text, index, doneCount) {
  if (index < doneCount) return element('li', { class: 'done' }, '✓ ', text);
  if (index === doneCount) return element('li', { 'aria-current': 'step' }, text);
  return element('li', {}, text);
}

/**
 * @param {'good' | 'bad'} tone
 * @param {string} text
 */
function verdict(tone, text) {
  return element('p', { class: `verdict ${tone}` }, text);
}

/** @param {Obstacle} obstacle */
function obstacleText({ reason, unless }) {
  return `${reason} The task can no longer be done${unless ? ` unless ${unless}` : ''}.`;
}
