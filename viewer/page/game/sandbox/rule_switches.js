// A switch for each rule that the player can remove from the protocol. Behind each is a mutant of
// our solution, and since only one mutant can run at a time, at most one switch is off.

/** @import {Part} from '../../part.js' */
import { withRuleLinks } from '../../text/prose.js';
import { element, setChildren } from '../../util/dom.js';
import { addressOf } from './address.js';

/**
 * An entry of a lesson's sandbox.json, which docs/maintain/sandboxes.md describes.
 * @typedef {object} Switch
 * @property {string} rule such as "4a.5"
 * @property {string} label the rule in a few words
 * @property {number} mutant
 * @property {string} challenge how to exploit the missing rule
 * @property {string} [game] the game in which to do so, unless it is the part's first
 * @property {string[]} moves one way to do so
 * @property {boolean} [is_checked] false if the task's harm() reports the result, not an invariant
 */

export class RuleSwitches {
  #challenge = element('p', { class: 'challenge', 'aria-live': 'polite' });
  /** @type {Map<Switch, HTMLInputElement>} */
  #inputs = new Map();
  #currentGame;

  /**
   * @param {Switch[]} switches
   * @param {{part: Part, game: string}} page
   * @param {(off: Switch | undefined) => unknown} onChange
   */
  constructor(switches, { part, game }, onChange) {
    this.#currentGame = game;

    const labels = switches.map((each) => {
      const input = element('input', { type: 'checkbox', role: 'switch' });
      input.addEventListener('change', () => onChange(input.checked ? undefined : each));
      this.#inputs.set(each, input);

      const text = withRuleLinks(`${each.label} (${each.rule})`, part);
      return element('label', {}, input, element('span', {}, ...text));
    });

    const legend = element('legend', {}, 'Switch a rule off, and see what breaks');
    this.box = element('fieldset', { class: 'rules' }, legend, ...labels, this.#challenge);
  }

  /** @param {Switch | undefined} off */
  show(off) {
    for (const [each, input] of this.#inputs) input.checked = each !== off;
    setChildren(this.#challenge, ...(off ? this.#challengeOf(off) : []));
  }

  /** @param {Switch} off */
  #challengeOf({ challenge, game = '', mutant, moves }) {
    const solution = element('a', { href: addressOf({ game, mutant }, moves) }, 'Show me');
    if (game === this.#currentGame) return [`${challenge} `, solution];

    const link = element('a', { href: addressOf({ game, mutant }) }, 'another game');
    return ['Try this in ', link, `. ${challenge} `, solution];
  }
}
