// The successive views and members of each node, and the history of any value in them.

/** @import {RunEvent} from './events.js' */
/** @import {Layer} from './paths.js' */
import { sourceOfField } from '../json/items.js';
import { lastAtMost } from '../util/lists.js';
import { changesBetween, rootOf, valueAt } from './paths.js';

/**
 * What a state or a value is from some event on.
 * @typedef {object} Version
 * @property {RunEvent} event
 * @property {'known' | 'unknown' | 'lost'} status "lost" means that the node has gone down
 * @property {string} json '' unless it is known, and also for a value that doesn't exist
 */

/** @typedef {{node: number, layer: Layer, path: string}} Place */

export class States {
  /** @type {Map<string, Version[]>} by node and layer, filled on demand */
  #versions = new Map();
  #events;

  /** @param {RunEvent[]} events */
  constructor(events) {
    this.#events = events;
  }

  /**
   * Returns the node's state after the event at `index`, or undefined if none has been recorded.
   * @param {number} node
   * @param {Layer} layer
   * @param {number} index
   * @returns {Version | undefined}
   */
  after(node, layer, index) {
    const versions = this.#versionsOf(node, layer);
    return versions[positionAt(versions, index)];
  }

  /**
   * Returns what a step has changed, or null if the trace lacks a state on either side of it. A
   * restart is compared with the last state before the crash.
   * @param {RunEvent} step
   * @param {Layer} layer
   */
  changesIn(step, layer) {
    const { node, index } = step;
    const now = this.after(node, layer, index);
    let before = this.after(node, layer, index - 1);
    if (before?.status === 'lost') before = this.after(node, layer, before.event.index - 1);

    const areKnown = before?.status === 'known' && now?.status === 'known';
    if (!before || !now || !areKnown || step.state === undefined) return null;
    return changesBetween(rootOf(before.json, layer), rootOf(now.json, layer));
  }

  /**
   * Returns the versions of one value over the whole run, from the first in which it exists.
   * @param {Place} place
   */
  historyOf({ node, layer, path }) {
    /** @type {Version[]} */
    const history = [];
    for (const state of this.#versionsOf(node, layer)) {
      const json = valueAt(rootOf(state.json, layer), path);
      if (json !== '' || history.length > 0) appendIfNew(history, { ...state, json });
    }
    return history;
  }

  /**
   * Whether the event of this version has really set the value, rather than merely being the first
   * in which the trace shows it.
   * @param {Version} version
   * @param {Layer} layer
   */
  isSetBy({ event }, layer) {
    const before = this.after(event.node, layer, event.index - 1);
    return event.kind === 'start' || before?.status === 'known';
  }

  /**
   * @param {number} node
   * @param {Layer} layer
   */
  #versionsOf(node, layer) {
    const key = `${node} ${layer}`;
    const versions = this.#versions.get(key) ?? readVersions(this.#events, node, layer);
    this.#versions.set(key, versions);
    return versions;
  }
}

/**
 * Returns the position of the version that is current after the event at `index`, or -1.
 * @param {Version[]} versions
 * @param {number} index
 */
export function positionAt(versions, index) {
  return lastAtMost(versions, index, ({ event }) => event.index);
}

/**
 * @param {RunEvent[]} events
 * @param {number} node
 * @param {Layer} layer
 */
function readVersions(events, node, layer) {
  /** @type {Version[]} */
  const versions = [];
  const field = layer === 'view' ? 'state' : 'members';
  let json = 'null';

  for (const event of events.filter((each) => each.node === node)) {
    if (event.kind === 'crash' || event.kind === 'fail') {
      appendIfNew(versions, { event, status: 'lost', json: '' });
    } else if (event.state !== undefined) {
      // A trace omits the members as long as they stay the same.
      json = sourceOfField(event.source, field) || json;

      const isKnown = json !== 'null';
      const status = isKnown ? 'known' : 'unknown';
      appendIfNew(versions, { event, status, json: isKnown ? json : '' });
    }
  }
  return versions;
}

/**
 * @param {Version[]} versions
 * @param {Version} version
 */
function appendIfNew(versions, version) {
  const last = versions.at(-1);
  if (last?.status !== version.status || last.json !== version.json) versions.push(version);
}
