// Reports what is going wrong: the alerts that fire, and the errors of the service's components.

import { announce, find } from './dom.js';

/** @import {State} from './state.js' */

const missingCodeAdvice =
  'If you have our solutions, ./lab up 8 --on-reference borrows the earlier stages and the parts ' +
  "you haven't begun.";

/** @param {string} text an empty string hides the message */
export function showError(text) {
  const box = find('#problem');
  box.textContent = text;
  box.hidden = text === '';
}

/**
 * Returns each distinct problem, with the names of the components that have it.
 * @param {State} state
 */
function collectProblems(state) {
  /** @type {Map<string, string[]>} */
  const sourcesByProblem = new Map();

  /**
   * @param {string} problem
   * @param {string} source
   */
  function add(problem, source) {
    if (problem === '') return;
    const sources = sourcesByProblem.get(problem) ?? [];
    sourcesByProblem.set(problem, [...sources, source]);
  }

  add(state.problem, 'scaling');
  for (const { number, problem } of state.stages) add(problem, `stage ${number}`);

  for (const { name, problem, status } of state.servers) {
    add(problem, name);
    for (const stageProblem of Object.values(status.problems ?? {})) add(stageProblem, name);
  }
  return sourcesByProblem;
}

/** @param {State} state */
export function showProblems(state) {
  const lines = [];
  for (const [problem, sources] of collectProblems(state)) {
    lines.push(`${problem} (${sources.join(', ')})`);
  }

  if (state.hasMissingCode) lines.push(missingCodeAdvice);
  showError(lines.join('\n'));
}

/** @param {State} state */
export function showAlerts({ alerts }) {
  const strip = find('#alerts');
  const isFiring = alerts.length > 0;

  announce(strip, isFiring ? `${alerts.length} firing: ${alerts.join(' · ')}` : 'No alert fires.');
  strip.title = alerts.join('\n');
  strip.classList.toggle('firing', isFiring);
}
