// The list below a verdict that explains the failure. C++ has chosen and worded its items
// (viewer/explain/), and each of them leads to its event.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Finding, Run} from '../run/run.js' */
import { numberOf, stepOf } from '../run/events.js';
import { violatingEvent } from '../run/failure.js';
import { findingText } from '../text/findings.js';
import { durationText } from '../text/format.js';
import { byId, classNames, element, setChildren, span } from '../util/dom.js';
import { linkButton } from '../util/widgets.js';

export class Explanation {
  #list = element('ol');
  /** @type {Map<Finding, HTMLElement>} */
  #items;

  /**
   * Adds the list to the header of a failed run's page.
   * @param {Run} run
   * @param {(event: RunEvent) => void} goTo
   */
  constructor(run, goTo) {
    this.#items = new Map(run.findings.map((each) => [each, itemOf(run, each, goTo)]));
    this.#show(run.mainFindings);

    const [firstHidden, ...others] = run.findings.slice(run.mainFindings.length);
    const more = linkButton(`${others.length + 1} more, further from the failure`, () => {
      more.remove();
      this.#show(run.findings);
      this.#list.querySelector('button')?.focus();
    });

    const heading = element('h2', {}, 'How it came about');
    const parts = [heading, this.#list, firstHidden && more];
    byId('circumstances').before(element('section', { id: 'explanation' }, ...parts));
  }

  /**
   * Marks the item that is about the event's step, if there is one.
   * @param {RunEvent | null} event
   */
  follow(event) {
    for (const [finding, item] of this.#items) {
      item.ariaCurrent = event && finding.event === stepOf(event) ? 'step' : null;
    }
  }

  /**
   * Lists events in the order of the run, and then the facts.
   * @param {Finding[]} findings
   */
  #show(findings) {
    /** @param {Finding} finding */
    const placeOf = ({ event }) => event?.index ?? Number.MAX_SAFE_INTEGER;
    const sorted = findings.toSorted((one, other) => placeOf(one) - placeOf(other));
    setChildren(this.#list, ...sorted.map((finding) => this.#items.get(finding)));
  }
}

/**
 * @param {Run} run
 * @param {Finding} finding
 * @param {(event: RunEvent) => void} goTo
 */
function itemOf(run, finding, goTo) {
  const { event } = finding;
  if (!event) return element('li', { class: 'fact' }, findingText(finding));

  // The model checker has no clock.
  const time = run.head.world !== 'search' && span('quiet', durationText(event.at));
  const link = linkButton(numberOf(event), () => goTo(event));

  const violation = violatingEvent(run);
  const isViolation = violation !== undefined && stepOf(violation) === event;
  const attributes = { class: classNames(isViolation && 'violating') };
  return element('li', attributes, span('when', link, time), findingText(finding));
}
