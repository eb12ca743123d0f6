// A snapshot of the system, which both the player and the games use. It has the network between
// two tiers of cards, and below them a board for facts about the whole system.

/** @import {Display} from '../display.js' */
/** @import {TraceHead} from '../run/trace.js' */
/** @import {CardContent} from './card_content.js' */
import { drawFields } from '../drawings/fields.js';
import { ordinaryColor, strongColor } from '../run/roles.js';
import { element, keepHeight } from '../util/dom.js';
import { present } from '../util/lists.js';
import { Card } from './card.js';
import { Network } from './network.js';
import { arrangeTiers, findParties, leftToRight } from './tiers.js';

/** With more cards in a tier, the scene may have to scroll, which needs the keyboard's focus. */
const maxUnscrolledColumns = 4;

export class Scene {
  #board = element('ul', { class: 'state overview' });
  #legend = element('p', { class: 'key quiet' });
  #tierBoxes;
  #nodes;
  #display;

  /**
   * @param {Pick<TraceHead, 'nodes' | 'groups'>} system
   * @param {Display} display
   */
  constructor(system, display) {
    this.#nodes = system.nodes;
    this.#display = display;

    this.parties = findParties(system, display);
    const tiers = arrangeTiers(this.parties, display);
    this.leftToRight = leftToRight(tiers);

    const kinds = new Set(this.parties.map(({ kind }) => kind));
    const showsKind = kinds.size > 1 || (display.page === 'trace' && !kinds.has('node'));
    this.cards = this.parties.map((party) => new Card(party, display, { showsKind }));

    const cardBoxes = this.cards.map(({ box }) => box);
    this.network = new Network(this.parties, tiers, cardBoxes);
    this.#tierBoxes = [tiers.upper, tiers.lower].map((tier) =>
      element('div', { class: 'cards' }, ...tier.map((position) => cardBoxes[position])),
    );

    const columnCount = Math.max(tiers.upper.length, tiers.lower.length);
    const attributes = {
      class: 'scene',
      style: `--columns: ${columnCount}`,
      role: 'group',
      'aria-label': 'The nodes',
      tabindex: columnCount > maxUnscrolledColumns ? 0 : undefined,
    };
    const [upper, lower] = this.#tierBoxes;
    const picture = element('div', {}, upper, this.network.box, lower);
    this.box = element('div', attributes, picture, this.#board, this.#legend);
  }

  /**
   * Fills in the cards, the board and the legend. The network is drawn separately, for each frame.
   * @param {CardContent[]} contents one for each party
   * @param {{board: HTMLElement[], ringLegend: string}} surroundings
   */
  show(contents, { board, ringLegend }) {
    const subjects = present(contents.map(({ subject }) => subject));
    const drawn = drawFields(subjects, this.#nodes, this.#display);

    for (const [position, content] of contents.entries()) {
      this.cards[position].show(content, drawn);
      colorByRole(this.cards[position].box, content);
      colorByRole(this.network.discs[position], content);
    }

    const legends = drawn.map(({ title, legend }) => legend && `${title}: ${legend}`);
    this.#legend.textContent = [...legends, ringLegend].filter(Boolean).join(' · ');
    this.#board.replaceChildren(...board);

    for (const box of this.#growingBoxes) keepHeight(box);
  }

  /** Lets the scene shrink to what it needs, which it never does by itself. */
  releaseHeights() {
    for (const box of this.#growingBoxes) box.style.minHeight = '';
  }

  get #growingBoxes() {
    return [...this.#tierBoxes, this.#board, this.#legend];
  }
}

/**
 * Gives a card, disc or tray the color of its node's role, or red while the node is down.
 * @param {HTMLElement} target
 * @param {CardContent} content
 */
export function colorByRole(target, { role, fault }) {
  const roleColor = role?.color ?? ordinaryColor;
  const color = fault === 'down' ? 'red' : strongColor(roleColor);

  target.style.setProperty('--role', `var(--${color})`);
  target.classList.toggle('down', fault === 'down');
  target.classList.toggle('notable', roleColor !== ordinaryColor);
}
