// The parts of the side panel that are about a node's state: what a step has changed, the node's
// own variables and its view. A click on any value goes to the step that set it.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Change, Layer} from '../run/paths.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Place} from '../run/states.js' */
/** @import {Names} from '../text/names.js' */
/** @import {Child} from '../util/dom.js' */
import { isStep, numberOf, stepOf } from '../run/events.js';
import { rootOf, subtreesOf } from '../run/paths.js';
import { byId, element, markedIf, setChildren, span } from '../util/dom.js';
import { button, linkButton } from '../util/widgets.js';
import { ValueHistory } from './history.js';
import { Tree } from './tree.js';
import { shortValue } from './value_text.js';

/** @typedef {(event: RunEvent) => void} Choose selects an event, and shows the panel again */

/** A step can change thousands of values, such as by replacing a log. */
const maxListedChanges = 8;
const maxChangedValueLength = 80;

/** In a larger system, the reader gets to a node by selecting one of its events. */
const maxNodeButtons = 24;

export class Inspector {
  /** @type {ValueHistory | null} stays open while the reader moves through the run */
  #history = null;
  /** @type {{node: number, event: RunEvent} | null} a node that she has picked at this event */
  #picked = null;
  /** @type {Record<Layer, Map<string, boolean>>} the paths that she has opened or closed */
  #choices = { members: new Map(), view: new Map() };
  #run;
  #names;

  /**
   * @param {Run} run
   * @param {Names} names
   */
  constructor(run, names) {
    this.#run = run;
    this.#names = names;
  }

  /**
   * Opens the history of a value, and goes to the step that gave it the content it has at `event`.
   * @param {Place} place
   * @param {RunEvent} event
   * @param {Choose} choose
   */
  follow(place, event, choose) {
    this.#history = new ValueHistory(place, this.#run.states, this.#names);
    chooseAndFocus(this.#history.setterAt(event) ?? event, choose);
  }

  /**
   * Like follow(), for a field on a card. Cards also show the fields of nested objects by their
   * plain names.
   * @param {{node: number, name: string, subscript: string}} field
   * @param {RunEvent} event
   * @param {Choose} choose
   */
  followField({ node, name, subscript }, event, choose) {
    const view = this.#run.states.after(node, 'view', event.index);
    const outer = subtreesOf(rootOf(view?.json ?? '', 'view'));
    const field = [...outer, ...outer.flatMap(subtreesOf)].find((each) => each.name === name);
    if (!field) return;

    // Among lists, only a log counts its entries in the same way on a card and in a path.
    const isLog = name === 'log' && field.json.startsWith('[');
    const path = field.path + (isLog || subscript.startsWith('.') ? subscript : '');
    this.follow({ node, layer: 'view', path }, event, choose);
  }

  /**
   * Returns the open history, if there is one.
   * @param {RunEvent} event
   * @param {Choose} choose
   */
  historyAt(event, choose) {
    if (!this.#history) return null;

    const { node, path } = this.#history.place;
    const close = button('close', () => {
      this.#history = null;
      choose(event);
    });
    const title = ['History of ', element('code', {}, path), ` at ${this.#names.full(node)}`];
    const list = this.#history.listAt(event, (other) => chooseAndFocus(other, choose));
    return element('section', { id: 'history' }, close, element('h3', {}, ...title), list);
  }

  /**
   * Lists what the event's step has changed, by the members if the trace has them.
   * @param {RunEvent} event
   * @param {Choose} choose
   * @returns {Child[]}
   */
  changesAt(event, choose) {
    const step = stepOf(event);
    const { states } = this.#run;
    if (!isStep(step)) return [];

    // Members without names mean less to a reader than the view does.
    const ofMembers = states.changesIn(step, 'members');
    const hasNames = ofMembers?.some(({ path }) => !path.startsWith('#'));
    const layer = hasNames ? 'members' : 'view';
    const changes = states.changesIn(step, layer);
    if (!changes) return [];

    if (changes.length === 0) {
      const subject = ofMembers?.length === 0 ? 'variables' : 'view';
      return [
        element('p', { class: 'quiet' }, `This step leaves the node’s ${subject} unchanged.`),
      ];
    }

    /** @param {Change} change */
    const itemOf = (change) => {
      const onclick = () =>
        this.follow({ node: step.node, layer, path: change.path }, step, choose);
      return element('li', {}, element('button', { class: 'value', onclick }, ...textOf(change)));
    };

    const list = element(
      'ul',
      { id: 'changes' },
      ...changes.slice(0, maxListedChanges).map(itemOf),
    );
    const more = linkButton(`show all ${changes.length}`, () => {
      more.remove();
      setChildren(list, ...changes.map(itemOf));
      focusInPanel('#changes button');
    });

    const title = step.kind === 'start' ? 'Compared with before the crash' : 'This step changes';
    return [element('h3', {}, title), list, changes.length > maxListedChanges && more];
  }

  /**
   * Shows the members and the view of the event's node, or of another that the reader picks.
   * @param {RunEvent} event
   * @param {Choose} choose
   */
  stateAt(event, choose) {
    const node = this.#nodeAt(event);
    if (node === undefined) return null;

    const title = `State of ${this.#names.full(node)} after ${numberOf(event)}`;
    return element(
      'section',
      { id: 'variables' },
      element('h3', {}, title),
      this.#nodeButtons(node, event, choose),
      ...this.#layersOf(node, event, choose),
    );
  }

  /** @param {RunEvent} event */
  #nodeAt(event) {
    const { head } = this.#run;
    if (this.#picked?.event === event) return this.#picked.node;

    const step = stepOf(event);
    if (this.#run.isAtNode(step)) return step.node;
    return head.violation_nodes.find((id) => head.nodes.includes(id)) ?? head.nodes.at(0);
  }

  /**
   * @param {number} current
   * @param {RunEvent} event
   * @param {Choose} choose
   */
  #nodeButtons(current, event, choose) {
    const { nodes } = this.#run.head;
    if (nodes.length > maxNodeButtons) return null;

    const buttons = nodes.map((node) => {
      const onclick = () => {
        this.#picked = { node, event };
        choose(event);
        focusInPanel('#variables [aria-pressed="true"]');
      };
      const attributes = { 'aria-pressed': String(node === current), onclick };
      return element('button', attributes, this.#names.tag(node));
    });
    return element('p', { class: 'nodes' }, ...buttons);
  }

  /**
   * @param {number} node
   * @param {RunEvent} event
   * @param {Choose} choose
   * @returns {Child[]}
   */
  #layersOf(node, event, choose) {
    const { states, events, isTour, isGame } = this.#run;
    const view = states.after(node, 'view', event.index);
    if (!view) return [element('p', {}, 'The trace has no state of this node yet.')];

    if (view.status === 'lost') {
      const last = states.after(node, 'view', view.event.index - 1) && events[view.event.index - 1];
      const goBack = () => {
        if (!last) return;
        this.#picked = { node, event: last };
        choose(last);
      };
      const text = `The node lost its memory at ${numberOf(view.event)}. `;
      return [element('p', {}, text, last && linkButton('See what it had before', goBack))];
    }

    const step = stepOf(event);
    const hasNotReturned = isStep(step) && step.node === node && step.state === undefined;
    const hasMembers = !isTour && !isGame;
    return [
      hasNotReturned && element('p', {}, 'The handler didn’t return, so this is from before it.'),
      hasMembers && element('h4', {}, 'Its variables'),
      hasMembers && this.#treeOf(node, 'members', event, choose),
      hasMembers && element('h4', {}, 'Its view'),
      this.#treeOf(node, 'view', event, choose),
      element('p', { class: 'quiet' }, 'Click a value to go to the step that set it.'),
    ];
  }

  /**
   * @param {number} node
   * @param {Layer} layer
   * @param {RunEvent} event
   * @param {Choose} choose
   */
  #treeOf(node, layer, event, choose) {
    const { states } = this.#run;
    const state = states.after(node, layer, event.index);
    if (state?.status !== 'known') return element('p', { class: 'quiet' }, 'Not recorded here.');

    const root = rootOf(state.json, layer);
    if (subtreesOf(root).length === 0) return element('pre', {}, state.json);

    const step = stepOf(event);
    const changes = step.node === node && isStep(step) ? states.changesIn(step, layer) : null;
    const changedPaths = changes?.map(({ path }) => path) ?? [];

    /** @param {string} path */
    const onPick = (path) => this.follow({ node, layer, path }, event, choose);
    const list = new Tree(changedPaths, this.#choices[layer], onPick).listOf(root);
    list.dataset.layer = layer;
    return list;
  }
}

/**
 * Describes a change, as in "followers_[4].next 2 → 1".
 * @param {Change} change
 */
function textOf({ path, before, after }) {
  const [old, now] = [before, after].map((json) => shortValue(json, maxChangedValueLength));
  return [span('name', path), ` ${old} → `, markedIf(now, true)];
}

/**
 * The button that the reader has pressed disappears, so the keyboard continues in the history.
 * @param {RunEvent} event
 * @param {Choose} choose
 */
function chooseAndFocus(event, choose) {
  choose(event);
  focusInPanel('#history [aria-current]');
}

/** @param {string} selector */
function focusInPanel(selector) {
  const target = byId('panel').querySelector(selector);
  if (target instanceof HTMLElement) target.focus();
}
