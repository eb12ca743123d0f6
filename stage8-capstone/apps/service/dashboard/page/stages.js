// Lists the eight stages, with the job of each and whose code does it. Badges with the stages'
// numbers show where on the page that code runs.

import { find, findAll, instantiate } from './dom.js';

/** @import {Server, Stage, State} from './state.js' */

/**
 * Whether the service has some solution for a stage.
 * @param {Stage[]} stages
 * @param {number} number
 */
export function hasStage(stages, number) {
  return stages[number - 1].origin !== 'missing';
}

/**
 * @param {Stage} stage
 * @param {Server[]} servers
 */
function isFailing({ number, origin, problem }, servers) {
  if (origin === 'missing') return false;
  return problem !== '' || servers.some(({ status }) => status.problems?.[number]);
}

/** @param {Stage} stage */
function addItem({ number, topic }) {
  const item = instantiate('stage');
  item.id = `stage-${number}`;
  find('i', item).dataset.stage = String(number);
  find('b', item).textContent = topic;

  find('#stages').append(item);
  return item;
}

/**
 * @param {Stage} stage
 * @param {Server[]} servers
 */
function showStage(stage, servers) {
  const { number, topic, parts, origin } = stage;
  const hasFailure = isFailing(stage, servers);

  const item = document.getElementById(`stage-${number}`) ?? addItem(stage);
  find('.origin', item).textContent = hasFailure ? 'failing' : origin;
  find('.job', item).textContent = origin === 'missing' ? stage.degradation : stage.job;

  const badges = findAll(`[data-stage="${number}"]`);
  for (const badge of badges) badge.textContent = String(number);

  // The style sheet colors the item and the badges by these attributes.
  for (const marked of [item, ...badges]) {
    marked.dataset.origin = origin;
    marked.dataset.failing = String(hasFailure);
    marked.title = `Stage ${number}, ${topic} (${parts}): ${origin}`;
  }
}

/** @param {State} state */
export function showStages({ stages, servers }) {
  for (const stage of stages) showStage(stage, servers);
}
