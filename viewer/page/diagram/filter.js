// The reader's choices of what the diagram shows, and the menus in which she makes them.

/** @import {EventKind, RunEvent} from '../run/events.js' */
/** @import {Lane, Run} from '../run/run.js' */
/** @import {Names} from '../text/names.js' */
import { printable } from '../json/format.js';
import { isClientEvent } from '../run/events.js';
import { present, unique } from '../util/lists.js';
import { checkbox, menu } from '../util/widgets.js';

/** @type {EventKind[]} */
const timerBookkeeping = ['set_timer', 'cancel_timer'];
/** @type {EventKind[]} */
const diskWrites = ['persist', 'durable'];
/** @type {EventKind[]} */
const inputsAndOutputs = ['input', 'emit'];
/** @type {EventKind[]} */
const kindsHiddenByName = ['send', 'deliver', 'lose', 'duplicate', 'fire', ...timerBookkeeping];

export class Filter {
  compactsGaps = true;
  foldsGroups = true;
  showsAllFields = true;
  showsClients = true;
  /** By how much time is stretched. */
  zoom = 1;

  /** @type {Set<string>} the types of messages and timers */
  #hiddenNames = new Set();
  /** @type {Set<EventKind>} */
  #hiddenKinds = new Set();
  /** @type {Set<number>} */
  #hiddenNodes = new Set();
  /** @type {Set<number>} */
  #hiddenClients = new Set();
  #onChange;

  /** @param {() => void} onChange called after the reader has changed a setting */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  /**
   * Applies the defaults for tours and games, which have short labels and fewer events.
   * @param {{keepsWrites: boolean}} options
   */
  simplify({ keepsWrites }) {
    this.showsAllFields = false;
    this.#hiddenKinds = new Set([...timerBookkeeping, ...(keepsWrites ? [] : diskWrites)]);
  }

  /**
   * Whether the diagram has a line for this node or client.
   * @param {Lane} lane
   */
  showsLane({ id, isClient }) {
    if (isClient) return this.showsClients && !this.#hiddenClients.has(id);
    return !this.#hiddenNodes.has(id);
  }

  /**
   * Whether the diagram has the event. Witnesses stay even if their kind is hidden.
   * @param {Run} run
   * @param {RunEvent} event
   */
  shows(run, event) {
    if (this.foldsGroups && run.internalEvents.has(event)) return false;
    if (this.#hiddenKinds.has(event.kind) && !run.witnesses.includes(event)) return false;
    if (this.#hiddenNames.has(event.name) && kindsHiddenByName.includes(event.kind)) return false;
    return this.showsLane({ id: event.node, isClient: isClientEvent(event) });
  }

  /**
   * Creates the checkboxes and menus for the toolbar.
   * @param {Run[]} runs
   * @param {Names} names
   */
  controls(runs, names) {
    const hasGroups = runs.some(({ head }) => head.groups.length > 0);
    const nodes = unique(runs.flatMap(({ head }) => head.nodes));
    const nodeBoxes = nodes.map((id) => this.#hidingBox(names.full(id), this.#hiddenNodes, [id]));

    return present([
      this.#settingBox('compact idle gaps', 'compactsGaps'),
      hasGroups && this.#settingBox('fold groups', 'foldsGroups'),
      menu('Nodes', nodeBoxes),
      this.#clientMenu(runs, names),
      this.#typeMenu(runs),
      this.detailMenu(),
    ]);
  }

  /** Creates the only menu that a game has too. */
  detailMenu() {
    return menu('Detail', [
      this.#settingBox('all fields', 'showsAllFields'),
      this.#hidingBox('timers being set', this.#hiddenKinds, timerBookkeeping),
      this.#hidingBox('disk writes', this.#hiddenKinds, diskWrites),
      this.#hidingBox('inputs and outputs', this.#hiddenKinds, inputsAndOutputs),
    ]);
  }

  /**
   * @param {Run[]} runs
   * @param {Names} names
   */
  #clientMenu(runs, names) {
    const clients = unique(runs.flatMap(({ head }) => head.clients));
    if (clients.length === 0) return null;

    const boxes = clients.map((id) => this.#hidingBox(names.client(id), this.#hiddenClients, [id]));
    return menu('Clients', [this.#settingBox('all clients', 'showsClients'), ...boxes]);
  }

  /**
   * Lists the types of messages and timers, with the most frequent first.
   * @param {Run[]} runs
   */
  #typeMenu(runs) {
    /** @type {Map<string, number>} */
    const counts = new Map();
    const events = runs.flatMap((run) => run.log.find(['send', 'fire'], Infinity));
    for (const { name } of events) {
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }

    const byFrequency = [...counts].sort(([, one], [, other]) => other - one);
    const boxes = byFrequency.map(([name, count]) =>
      this.#hidingBox(`${printable(name)} (${count})`, this.#hiddenNames, [name]),
    );
    return menu('Messages and timers', boxes);
  }

  /**
   * @param {string} text
   * @param {'compactsGaps' | 'foldsGroups' | 'showsAllFields' | 'showsClients'} setting
   */
  #settingBox(text, setting) {
    return checkbox(text, this[setting], (isChecked) => {
      this[setting] = isChecked;
      this.#onChange();
    });
  }

  /**
   * Creates a checkbox that adds the values to `hidden` while it is unchecked.
   * @template T
   * @param {string} text
   * @param {Set<T>} hidden
   * @param {T[]} values
   */
  #hidingBox(text, hidden, values) {
    return checkbox(text, !hidden.has(values[0]), (isChecked) => {
      for (const value of values) {
        if (isChecked) {
          hidden.delete(value);
        } else {
          hidden.add(value);
        }
      }
      this.#onChange();
    });
  }
}
