// The top of a run's page: the title, the verdict, and how to repeat the run.

/** @import {Pane} from '../diagram/pane.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
import { numberOf } from '../run/events.js';
import { witnessKind } from '../run/failure.js';
import { countOf, durationText, withoutBinary } from '../text/format.js';
import { linkToLesson } from '../text/prose.js';
import { actorOf } from '../text/sentences.js';
import { byId, element, setChildren, span } from '../util/dom.js';
import { present } from '../util/lists.js';
import { copyButton } from '../util/widgets.js';
import { exactQuery } from './load.js';

const maxRolesInLegend = 6;

/** @typedef {(pane: Pane, event: RunEvent) => void} GoTo */

/**
 * Fills in the header. When two runs are compared, each pane gets its own name and verdict.
 * @param {Pane[]} panes
 * @param {string[]} simplifications see Simplifier.notes
 * @param {GoTo} goTo
 */
export function showHeader(panes, simplifications, goTo) {
  const [pane] = panes;
  const { run, display } = pane;
  const isAlone = panes.length === 1;
  const title = run.head.title || 'a run';
  const facts = isAlone ? factsAbout(run, { isCompared: false }) : [];
  const subtitle = linkToLesson(display.part) ?? element('small', {}, facts.join(' · '));

  document.title = `${title} – space-time view`;
  setChildren(
    byId('head'),
    roleLegend(panes),
    element('h1', {}, ...breakable(title), ' ', subtitle),
    isAlone && verdict(pane, goTo),
    element('div', { id: 'circumstances' }, ...circumstances(run, simplifications)),
  );

  if (isAlone) return;
  for (const each of panes) {
    setChildren(each.caption, nameAmong(each.run, panes), verdict(each, goTo));
  }
}

/**
 * Lets a long name such as "Replication.AStaleRequestTruncatesNothing" wrap after its dot.
 * @param {string} title
 */
function breakable(title) {
  return title.split(/(?<=\.)/).flatMap((piece) => [piece, element('wbr')]);
}

/** @param {Pane[]} panes */
function roleLegend(panes) {
  const roles = panes.flatMap(({ run }) => run.roles).filter(({ name }) => name !== '');
  const colorsByName = new Map(roles.map(({ name, color }) => [name, color]));

  const samples = [...colorsByName].map(([name, color]) =>
    element('span', { style: `border-color: var(--${color})` }, name),
  );
  return span('roles', ...samples.slice(0, maxRolesInLegend));
}

/**
 * @param {Run} run
 * @param {{isCompared: boolean}} options
 */
function factsAbout({ head, events }, { isCompared }) {
  const { world, seed, replay, nodes, clients, end } = head;
  const isRandom = world !== 'search' && world !== 'history';

  // A test derives the run's seed from the --seed in its command, and that is the one to show.
  const needsSeed = isRandom && (replay === '' || isCompared);
  const seedNoun = replay === '' ? 'seed' : 'internal seed';

  return present([
    world !== '' && world,
    needsSeed && `${seedNoun} ${seed}`,
    nodes.length > 0 && countOf(nodes.length, 'node'),
    // In a simulated run, one client has a lane for each of its concurrent calls.
    nodes.length === 0 && clients.length > 0 && countOf(clients.length, 'client'),
    countOf(events.length, 'event'),
    world === 'history' ? 'time counts calls and returns' : durationText(end),
  ]);
}

/**
 * Tells one of two compared runs from the other.
 * @param {Run} run
 * @param {Pane[]} panes
 */
function nameAmong(run, panes) {
  const { title } = run.head;
  const haveSameTitle = panes.every((pane) => pane.run.head.title === title);
  const allFacts = factsAbout(run, { isCompared: true });
  const [name, ...facts] = haveSameTitle ? allFacts : [title, ...allFacts];
  return element('p', {}, element('b', {}, name), ` · ${facts.join(' · ')}`);
}

/**
 * @param {Pane} pane
 * @param {GoTo} goTo
 */
function verdict(pane, goTo) {
  const { run, display } = pane;
  if (run.isTour) return null;
  if (!run.head.violation) {
    return element('p', { class: 'verdict good' }, '✓ No property was violated in this run.');
  }

  const buttons = run.witnesses.map((witness) => {
    const what = `${witnessKind(run, witness)} ${numberOf(witness)}`;
    const text = `${what} ${actorOf(witness, display.names)}, ${durationText(witness.at)}`;
    return element('button', { class: 'witness', onclick: () => goTo(pane, witness) }, text);
  });

  const [firstLine, ...moreLines] = withoutBinary(run.head.violation).trim().split('\n');
  const details = moreLines.length > 0 ? span('details', moreLines.join('\n')) : null;
  return element('p', { class: 'verdict bad' }, `✕ ${firstLine} `, details, ...buttons);
}

/**
 * @param {Run} run
 * @param {string[]} simplifications
 */
function circumstances({ head: { setup, plan, replay }, isTour }, simplifications) {
  const paragraphs = [];

  if (simplifications.length > 0) {
    const link = element('a', { href: exactQuery }, 'Show the exact run');
    const text = `On this page, ${simplifications.join(', and ')}. `;
    paragraphs.push(element('p', { class: 'quiet' }, text, link));
  }

  if (setup) paragraphs.push(element('p', {}, element('b', {}, 'The setup: '), setup));
  if (plan.length > 0) {
    const faults = withoutBinary(plan.join('; '));
    paragraphs.push(element('p', {}, element('b', {}, 'The fault schedule: '), faults));
  }

  if (replay) {
    const label = isTour ? 'The whole run, with your solution: ' : 'Run it again: ';
    const command = [element('code', {}, replay), ' ', copyButton(replay)];
    paragraphs.push(element('p', { class: 'replay' }, element('b', {}, label), ...command));
  }
  return paragraphs;
}
