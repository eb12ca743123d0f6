// Finds the fields that a tour can leave out.

/** @import {Run} from '../run/run.js' */
import { fieldsOfView } from '../drawings/fields.js';
import { exactState } from '../run/events.js';
import { valueText } from '../scene/card.js';
import { addToList, unique } from '../util/lists.js';

/**
 * Returns the names of the fields that have the same value on every node, throughout the run.
 * @param {Run} run
 */
export function constantFields(run) {
  const views = run.events.filter((event) => run.isAtNode(event)).map(exactState);

  /** @type {Map<string, string[]>} */
  const valuesByName = new Map();
  for (const [name, value] of views.flatMap(fieldsOfView)) {
    addToList(valuesByName, name, valueText(value));
  }

  const constant = [...valuesByName].filter(([, values]) => unique(values).length === 1);
  return constant.map(([name]) => name);
}
