// Lists the eight stages, with the job of each and whose code does it. Badges with the stages'
// numbers show where on the page that code runs.

import { announce, find, findAll, instantiate } from '../../../../../viewer/experiment/dom.js';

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
 * A stage is "failing" if its code has crashed or hung. It is merely "impaired" if a server
 * complains about it, since the cause may be a fault that the user has injected.
 * @param {Stage} stage
 * @param {Server[]} servers
 */
function troubleOf({ number, origin, problem }, servers) {
  if (origin === 'missing') return '';
  if (problem !== '') return 'failing';
  return servers.some(({ status }) => status.problems?.[number]) ? 'impaired' : '';
}

/** @param {Stage} stage */
function describeJob({ origin, job, degradation }) {
  if (origin === 'unknown') return 'not seen at work yet';
  if (origin === 'unused') return 'replaced by another store';
  return origin === 'missing' ? degradation : job;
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
  const trouble = troubleOf(stage, servers);

  const item = document.getElementById(`stage-${number}`) ?? addItem(stage);
  find('.origin', item).textContent = trouble || origin;
  find('.job', item).textContent = describeJob(stage);

  const badges = findAll(`[data-stage="${number}"]`);
  for (const badge of badges) badge.textContent = String(number);

  // The style sheet colors the item and the badges by these attributes.
  for (const marked of [item, ...badges]) {
    marked.dataset.origin = origin;
    marked.dataset.trouble = trouble;
    marked.title = `Stage ${number}, ${topic} (${parts}): ${origin}`;
  }
}

/** @param {Stage[]} stages */
function greetingFor(stages) {
  const ownCount = stages.filter(({ origin }) => origin === 'yours').length;

  if (ownCount === stages.length) return 'All eight stages are yours';
  if (ownCount === 0) return 'The service';

  const count = stages.some(({ origin }) => origin === 'unknown')
    ? `At least ${ownCount}`
    : ownCount;
  return `${count} of ${stages.length} stages ${ownCount === 1 ? 'is' : 'are'} yours`;
}

/** @param {State} state */
export function showStages({ stages, servers }) {
  announce(find('#greeting'), greetingFor(stages));
  for (const stage of stages) showStage(stage, servers);
}
