// The history of one value: each step that has set it, as a link.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Place, States, Version} from '../run/states.js' */
/** @import {Names} from '../text/names.js' */
import { numberOf } from '../run/events.js';
import { positionAt } from '../run/states.js';
import { durationText } from '../text/format.js';
import { taggedSentence } from '../text/sentences.js';
import { element, span } from '../util/dom.js';
import { linkButton } from '../util/widgets.js';
import { shortValue } from './value_text.js';

const maxValueLength = 200;

/** How many entries we show on either side of the current one. */
const reach = 4;

export class ValueHistory {
  #states;
  #names;
  #versions;

  /**
   * @param {Place} place
   * @param {States} states
   * @param {Names} names
   */
  constructor(place, states, names) {
    this.place = place;
    this.#states = states;
    this.#names = names;
    this.#versions = states.historyOf(place);
  }

  /**
   * Returns the event that gave the value the content that it has after `event`, if there is one.
   * @param {RunEvent} event
   * @returns {RunEvent | undefined}
   */
  setterAt({ index }) {
    return this.#versions[positionAt(this.#versions, index)]?.event;
  }

  /**
   * Lists the entries around the one that is current at `event`. Links lead on to the others.
   * @param {RunEvent} event
   * @param {(event: RunEvent) => void} choose
   */
  listAt({ index }, choose) {
    const versions = this.#versions;
    const current = positionAt(versions, index);
    const begin = Math.max(0, current - reach);
    const end = Math.min(versions.length, current + reach + 1);

    /** @type {(text: string, position: number) => HTMLElement} */
    const leadTo = (text, position) => {
      const link = linkButton(text, () => choose(versions[position].event));
      return element('li', {}, link);
    };
    const entries = versions
      .slice(begin, end)
      .map((version) => this.#entryOf(version, version === versions[current], choose));

    return element(
      'ol',
      {},
      begin > 1 && leadTo('the first', 0),
      begin > 0 && leadTo(`${begin} earlier`, begin - 1),
      ...entries,
      end < versions.length && leadTo(`${versions.length - end} later`, end),
    );
  }

  /**
   * @param {Version} version
   * @param {boolean} isCurrent
   * @param {(event: RunEvent) => void} choose
   */
  #entryOf(version, isCurrent, choose) {
    const { event, status, json } = version;
    const value = status === 'known' ? shortValue(json, maxValueLength) : `(${status})`;

    const isExplained = status !== 'known' || this.#states.isSetBy(version, this.place.layer);
    const cause = isExplained
      ? taggedSentence({ ...event, text: '' }, this.#names, event.name)
      : 'first recorded here, but it may have been set earlier';

    const attributes = {
      class: 'value',
      'aria-current': isCurrent && 'step',
      onclick: () => choose(event),
    };
    const when = span('quiet', ` from ${numberOf(event)}, ${durationText(event.at)} `);
    return element('li', {}, element('button', attributes, value, when, span('cause', cause)));
  }
}
