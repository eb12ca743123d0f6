// The side panel, which shows the details of the event that is selected in a pane.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Child} from '../util/dom.js' */
/** @import {Pane} from './pane.js' */
import { drawFields, fieldTable } from '../drawings/fields.js';
import { jsonBlock } from '../json/block.js';
import { parseJson } from '../json/parse.js';
import {
  exactState,
  handlerOf,
  isStep,
  membersAfter,
  numberOf,
  payloadOf,
  stepOf,
} from '../run/events.js';
import { clipped } from '../text/format.js';
import { actorOf, detailedSentence } from '../text/sentences.js';
import { hasFields } from '../text/summaries.js';
import { byId, element, setChildren, span } from '../util/dom.js';
import { copyButton, fold } from '../util/widgets.js';
import { clockFacts, factsAbout, factsTable, originFact } from './event_facts.js';
import { legend } from './legend.js';

/** @typedef {(event: RunEvent) => void} Choose selects another event */

const maxSentenceLength = 240;

/** The drawings of more nodes would push the event's details far out of view. */
const maxDrawnNodes = 12;

/**
 * Describes the pane's chosen event, or explains the diagram if there is none.
 * @param {Pane} pane
 * @param {Choose} choose
 */
export function showPanel(pane, choose) {
  const panel = byId('panel');
  const content = pane.chosen ? describeEvent(pane, pane.chosen, choose) : introduction(pane);

  // The button that has the focus is about to be removed.
  if (panel.contains(document.activeElement)) panel.focus();
  setChildren(panel, ...content);
  panel.scrollTop = 0;
}

/** @param {Pane} pane */
function introduction(pane) {
  const { head, failure } = pane.run;
  const drawings = head.violation && failure ? drawnStates(pane, failure) : [];
  const advice =
    'Everything that could have caused it, and everything that it could have caused, stays ' +
    'bright. The rest fades until you press Esc.';
  const keys = 'Keys: j k next and previous event, ← → node, / search, f failure, ? all keys.';

  return [
    drawings.length > 0 && element('h2', {}, 'At the failure'),
    ...drawings,
    element('h2', {}, 'Click an event, an arrow or a bar'),
    element('p', {}, advice),
    element('p', {}, keys),
    element('h3', {}, 'Legend'),
    legend(),
  ];
}

/**
 * @param {Pane} pane
 * @param {RunEvent} event
 * @param {Choose} choose
 */
function describeEvent(pane, event, choose) {
  const { run, display, inspector } = pane;
  const sentence = clipped(detailedSentence(event, display.names), maxSentenceLength);
  const step = stepOf(event);
  const origin = originFact(run, event, display.names);

  const summary = [
    element('h2', {}, `${numberOf(event)} ${actorOf(event, display.names)}`),
    element('p', { class: 'sentence' }, sentence),
    ...drawnStates(pane, event),
  ];
  const aboutStep = [
    origin && factsTable([origin], choose),
    ...handlerLines(run, step),
    ...printedText(event),
    ...contentOf(event),
    ...(step !== event && !run.isTour ? contentOf(step) : []),
    ...relations(pane, event, choose),
  ];
  const aboutState = [
    inspector.historyAt(event, choose),
    ...inspector.changesAt(event, choose),
    inspector.stateAt(event, choose),
  ];

  if (run.isTour) return [...summary, fold('Details of this event', ...aboutStep, ...aboutState)];
  return [
    element('div', { id: 'step' }, ...summary, ...aboutStep),
    element('div', { id: 'state' }, ...aboutState),
  ];
}

/**
 * Says where the step's handler is, and how to stop a debugger there.
 * @param {Run} run
 * @param {RunEvent} step
 * @returns {Child[]}
 */
function handlerLines(run, step) {
  if (!isStep(step)) return [];

  const { debuggerCommand } = run;
  const location = run.locationOf(step);
  const command = debuggerCommand && `${debuggerCommand}${step.index + 1}`;
  /** @type {(label: string, text: string) => HTMLElement} */
  const line = (label, text) => {
    const parts = [span('quiet', label), element('code', {}, text), ' ', copyButton(text)];
    return element('p', { class: 'command' }, ...parts);
  };
  return [location && line('handler: ', location), command && line('in gdb: ', command)];
}

/**
 * Draws the declared fields after the event, outlining what it has changed. In a large system, we
 * draw only those of the event's own node. A node that is down has none.
 * @param {Pane} pane
 * @param {RunEvent} event
 */
function drawnStates({ run, display, filter }, event) {
  const shown = run.head.nodes.filter((id) => filter.showsLane({ id, isClient: false }));
  const nodes = shown.length <= maxDrawnNodes ? shown : shown.filter((id) => id === event.node);

  const subjects = nodes.map((id) => {
    const reports = run.log.hasLostState(id, event.index)
      ? []
      : run.log.stateReports(id, event.index);
    const earlier = reports.at(-1) === event ? reports.slice(0, -1) : [];
    return {
      id,
      name: display.names.full(id),
      view: exactState(reports.at(-1)),
      members: membersAfter(reports),
      before: exactState(earlier.at(-1)),
      membersBefore: membersAfter(earlier),
    };
  });
  return drawFields(subjects, run.head.nodes, display).map(fieldTable);
}

/**
 * @param {Pane} pane
 * @param {RunEvent} event
 * @param {Choose} choose
 * @returns {Child[]}
 */
function relations({ run, display }, event, choose) {
  if (run.isGame) return [];

  const hasClock = run.laneOf(event) >= 0 && event.kind !== 'lose';
  return [
    factsTable(factsAbout(run, event, display.names), choose),
    hasClock && fold('Logical clocks', factsTable(clockFacts(run, event), choose)),
  ];
}

/** @param {RunEvent} event */
function printedText(event) {
  const printed = event.printed || handlerOf(event)?.printed;
  if (!printed) return [];
  return [element('h3', {}, 'Its handler printed'), element('pre', { class: 'printed' }, printed)];
}

/** @param {RunEvent} event */
function contentOf(event) {
  const payload = payloadOf(event);
  if (!hasFields(payload)) return [];

  let title = `Content of ${event.name}`;
  if (event.kind === 'call') title = `Arguments of ${event.name}`;
  if (event.kind === 'result') title = 'What the client got';
  return [element('h3', {}, title), jsonBlock(parseJson(payload.content))];
}
