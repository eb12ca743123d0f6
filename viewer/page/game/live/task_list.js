// A sandbox's task, as a list of steps that are checked off as the player does them. At the end, it
// says what came of them.

/** @import {Display} from '../../display.js' */
/** @import {Turn} from '../game.js' */
/** @import {Match} from '../match.js' */
import { unlessFieldsDiffer } from '../../topics/moment.js';
import { announce, element, setChildren } from '../../util/dom.js';

export class TaskList {
  box = element('section', { id: 'task', 'aria-label': 'Your task' });
  /** Identifies what the box shows. */
  #shownState = '';
  /** @type {Turn | undefined} the turn with which the task was completed */
  #finalTurn;

  /**
   * Checks off the steps that are done. A completed task stays so unless the player undoes it.
   * @param {Match} match
   * @param {Display} display
   * @param {{hasFailed: boolean}} state a game that has broken a rule can't complete the task
   */
  show(match, display, { hasFailed }) {
    const task = display.part.topic.sandbox;
    const isStillDone = this.#finalTurn && match.turns.includes(this.#finalTurn) && !hasFailed;
    if (!task || isStillDone) return;

    const progress = unlessFieldsDiffer(() => task.progress(match.moment(display)));
    const doneCount = progress?.doneCount ?? 0;
    const outcome = hasFailed ? undefined : progress?.outcome;
    this.#finalTurn = outcome ? match.turns.at(-1) : undefined;

    // Redrawing the same text for every move would keep the reader from selecting it.
    const state = `${doneCount} ${outcome}`;
    if (state === this.#shownState) return;
    this.#shownState = state;

    const items = task.steps.map((text, index) => stepItem(text, index, doneCount));
    setChildren(this.box, element('ol', {}, ...items), outcome && conclusion(outcome, task.lesson));
    if (outcome) announce(`You have done the task. ${outcome}`);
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
 * @param {string} outcome
 * @param {string} lesson
 */
function conclusion(outcome, lesson) {
  const verdict = element('p', { class: 'verdict good' }, `✓ Done. ${outcome}`);
  return element('div', { class: 'conclusion' }, verdict, element('p', {}, lesson));
}
