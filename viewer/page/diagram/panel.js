// The side panel, which shows the details of the event that is selected in a pane.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Child} from '../util/dom.js' */
/** @import {Pane} from './pane.js' */
import { drawFields, fieldTable } from '../drawings/fields.js';
import { jsonBlock } from '../json/block.js';
import { formatJson } from '../json/format.js';
import { parseJson } from '../json/parse.js';
import { handlerOf, numberOf, payloadOf } from '../run/events.js';
import { clipped } from '../text/format.js';
import { actorOf, detailedSentence } from '../text/sentences.js';
import { byId, element, setChildren } from '../util/dom.js';
import { fold, linkButton } from '../util/widgets.js';
import { clockFacts, factsAbout, factsTable } from './event_facts.js';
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
  const { run, display } = pane;
  const sentence = clipped(detailedSentence(event, display.names), maxSentenceLength);
  const details = [
    ...relations(pane, event, choose),
    ...printedText(event),
    ...contentOf(event),
    ...stateOfNode(pane, event, choose),
  ];

  return [
    element('h2', {}, `${numberOf(event)} ${actorOf(event, display.names)}`),
    element('p', { class: 'sentence' }, sentence),
    ...drawnStates(pane, event),
    ...(run.isTour ? [fold('Details of this event', ...details)] : details),
  ];
}

/**
 * Draws the declared fields after the event, outlining what it has changed. In a large system, we
 * draw only those of the event's own node.
 * @param {Pane} pane
 * @param {RunEvent} event
 */
function drawnStates({ run, display, filter }, event) {
  const shown = run.head.nodes.filter((id) => filter.showsLane({ id, isClient: false }));
  const nodes = shown.length <= maxDrawnNodes ? shown : shown.filter((id) => id === event.node);

  const subjects = nodes.map((id) => {
    const { now, before, since } = run.stateAt(id, event.index);
    const name = display.names.full(id) + (run.isDown(id, event.index) ? ' (down)' : '');
    return { id, name, view: now, before: since === event ? before : null };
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
  if (payload.content === '') return [];

  let title = `Content of ${event.name}`;
  if (event.kind === 'call') title = `Arguments of ${event.name}`;
  if (event.kind === 'result') title = 'What the client got';
  return [element('h3', {}, title), jsonBlock(parseJson(payload.content))];
}

/**
 * @param {Pane} pane
 * @param {RunEvent} event
 * @param {Choose} choose
 * @returns {Child[]}
 */
function stateOfNode({ run }, event, choose) {
  if (!run.isAtNode(event)) return [];
  if (run.isDown(event.node, event.index)) {
    return [element('p', {}, 'The node is down and has no state.')];
  }

  const { now, before, since } = run.stateAt(event.node, event.index);
  if (!now || !since || event.kind === 'lose') return [];
  if (since !== event) {
    const link = linkButton(numberOf(since), () => choose(since));
    return [element('h3', {}, 'Its state, since ', link), jsonBlock(now)];
  }

  const hasChanged = formatJson(before) !== formatJson(now);
  const remark = hasChanged ? 'What changed is marked.' : 'Nothing changed.';
  return [
    element('h3', {}, 'Its state after this'),
    jsonBlock(now, before ?? now),
    before && element('p', { class: 'quiet' }, remark),
  ];
}
