// What a verdict refers to. Wherever the page has to leave something out, it keeps these.

/** @import {RunEvent} from './events.js' */
/** @import {Run} from './run.js' */
import { present } from '../util/lists.js';
import { stepOf } from './events.js';
import { violatingEvent } from './failure.js';

/** A card has room for the subjects of only this many findings. */
const maxCitedSteps = 3;

export class Citations {
  /**
   * @param {object} cited
   * @param {number[]} [cited.nodes]
   * @param {string[]} [cited.values] strings without their quotes, or structs in JSON
   * @param {number[]} [cited.indexes] positions in a replicated log
   * @param {number[]} [cited.steps] the indexes of the steps that are nearest to the failure
   * @param {RunEvent} [cited.violation] the event that violates a rule
   */
  constructor({ nodes = [], values = [], indexes = [], steps = [], violation } = {}) {
    this.nodes = nodes;
    this.values = values.filter((value) => value !== '');
    this.indexes = indexes;
    this.steps = steps;
    this.violation = violation;
  }

  /**
   * Collects what the run's verdict mentions, which is nothing if the run has passed.
   * @param {Run} run
   */
  static of(run) {
    const { head, witnesses, findings } = run;
    if (!head.violation) return new Citations();

    const indexes = witnesses.map(({ content }) => content?.index ?? content?.offset);
    const steps = present(findings.map(({ event }) => event?.index));

    return new Citations({
      nodes: head.violation_nodes,
      values: head.violation_values,
      indexes: indexes.filter(Number.isInteger),
      steps: steps.slice(0, maxCitedSteps),
      violation: violatingEvent(run),
    });
  }

  /**
   * Whether the verdict quotes this string or struct, or any inside this array or object.
   * @param {unknown} value
   * @returns {boolean}
   */
  quotes(value) {
    if (typeof value === 'string') return this.values.includes(value);
    if (this.values.length === 0 || !value || typeof value !== 'object') return false;

    const isThisStruct = (/** @type {string} */ text) =>
      text.startsWith('{"') && text === JSON.stringify({ ...value });
    if (this.values.some(isThisStruct)) return true;
    return Object.values(value).some((inner) => this.quotes(inner));
  }

  /**
   * Whether the event belongs to one of the steps that are nearest to the failure.
   * @param {RunEvent | undefined} event
   */
  includes(event) {
    return event !== undefined && this.steps.includes(stepOf(event).index);
  }

  /**
   * Returns the tone for an output that reports a success. It is red if it violates a rule, and
   * neutral if we know only that something in its step does.
   * @param {RunEvent} output
   */
  toneOf(output) {
    const { violation } = this;
    if (!violation || stepOf(violation).index !== stepOf(output).index) return 'good';

    const marked = violation.kind === 'result' ? violation.cause : violation;
    return marked?.index === output.index ? 'bad' : '';
  }
}
