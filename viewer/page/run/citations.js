// What a verdict refers to. Wherever the page has to leave something out, it keeps these.

/** @import {Run} from './run.js' */

export class Citations {
  /**
   * @param {object} cited
   * @param {number[]} [cited.nodes]
   * @param {string[]} [cited.values] strings, without their quotes
   * @param {number[]} [cited.indexes] positions in a replicated log
   * @param {number} [cited.failure] the index of the event that violates a safety rule
   * @param {number} [cited.overdueInput] the index of the input of a request that is overdue
   */
  constructor({ nodes = [], values = [], indexes = [], failure = -1, overdueInput = -1 } = {}) {
    this.failure = failure;
    this.overdueInput = overdueInput;
    this.nodes = nodes;
    this.values = values.filter((value) => value !== '');
    this.indexes = indexes;
  }

  /**
   * Collects what the run's verdict mentions, which is nothing if the run has passed.
   * @param {Run} run
   */
  static of({ head, witnesses, failure, overdueInput }) {
    if (!head.violation) return new Citations();

    const indexes = witnesses.map(({ content }) => content?.index ?? content?.offset);
    const hasWrongEvent = head.kind === 'safety' && head.witnesses.length > 0;

    return new Citations({
      nodes: head.violation_nodes,
      values: head.violation_values,
      indexes: indexes.filter(Number.isInteger),
      failure: hasWrongEvent ? failure?.index : undefined,
      overdueInput: overdueInput?.index,
    });
  }

  /**
   * Whether the verdict quotes this string, or any string inside this array or object.
   * @param {unknown} value
   * @returns {boolean}
   */
  quotes(value) {
    if (typeof value === 'string') return this.values.includes(value);
    if (this.values.length === 0 || !value || typeof value !== 'object') return false;
    return Object.values(value).some((inner) => this.quotes(inner));
  }
}
