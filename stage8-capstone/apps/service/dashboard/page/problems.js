// Lists the errors that the service's components report.

import { announce, find } from '../../../../../viewer/experiment/dom.js';

/** @import {Server, State} from './state.js' */

const missingCodeAdvice =
  'If you have our solutions, ./lab up 8 --on-reference borrows the earlier stages and the parts ' +
  "you haven't begun.";

/** @param {Server} server */
export function problemsOf({ problem, status }) {
  return [problem, ...Object.values(status.problems ?? {})].filter((text) => text !== '');
}

/**
 * Returns each distinct problem, with the names of the components that have it.
 * @param {State} state
 */
function collectProblems({ problem, stages, servers }) {
  const reports = [
    { source: 'the autoscaler', text: problem },
    ...stages.map((stage) => ({ source: `stage ${stage.number}`, text: stage.problem })),
    ...servers.flatMap((server) =>
      problemsOf(server).map((text) => ({ source: server.name, text })),
    ),
  ];

  /** @type {Map<string, Set<string>>} */
  const sourcesByProblem = new Map();
  for (const { source, text } of reports) {
    if (text === '') continue;
    const sources = sourcesByProblem.get(text) ?? new Set();
    sourcesByProblem.set(text, sources.add(source));
  }
  return sourcesByProblem;
}

/** @param {State} state */
export function showProblems(state) {
  const lines = [];
  for (const [problem, sources] of collectProblems(state)) {
    lines.push(`${problem} (${[...sources].join(', ')})`);
  }
  if (state.hasMissingCode) lines.push(missingCodeAdvice);

  const box = find('#problem');
  announce(box, lines.join('\n'));
  box.hidden = lines.length === 0;
}
