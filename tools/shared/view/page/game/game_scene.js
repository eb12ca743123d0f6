// The scene of a game, with a tray of buttons for each node.

/** @import {Display} from '../display.js' */
/** @import {Link} from '../run/cuts.js' */
/** @import {Note, Packet as DrawnPacket} from '../scene/network.js' */
/** @import {Move, Packet, Turn} from './game.js' */
/** @import {Match} from './match.js' */
import { CardWriter } from '../scene/card_content.js';
import { Rings } from '../scene/rings.js';
import { colorByRole, Scene } from '../scene/scene.js';
import { plainWordsFor } from '../topics/vocabulary.js';
import { Animator } from '../util/animation.js';
import { element } from '../util/dom.js';
import { interpolate } from '../util/geometry.js';
import { present, range } from '../util/lists.js';
import { MoveButtons } from './move_buttons.js';
import { arrivalPhase, queuedPackets } from './queued_packets.js';

const secondsPerMove = 0.8;

export class GameScene {
  animator = new Animator();
  /** The game's time in milliseconds, which runs down the rings of a live game. */
  now = 0;

  #rings;
  #display;
  #play;
  #actionBoxes;

  /**
   * @param {Match} match
   * @param {Display} display
   * @param {(move: Move) => unknown} play
   */
  constructor(match, display, play) {
    const { nodes } = match.game;
    this.match = match;
    this.#display = display;
    this.#play = play;
    this.#rings = new Rings([], display.part.topic);

    this.scene = new Scene({ nodes, groups: [] }, display);
    this.trays = nodes.map((id) => {
      const name = display.names.full(id);
      return element('div', { class: 'tray', role: 'group', 'aria-label': name, tabindex: -1 });
    });

    // A running game hides the trays, so it has its faults and inputs on the cards.
    const cardsWithActions = display.page === 'live game' ? this.scene.cards : [];
    this.#actionBoxes = cardsWithActions.map(({ box }) =>
      box.appendChild(element('div', { class: 'actions' })),
    );
  }

  /** @param {{isOver: boolean, isRunning: boolean}} state */
  showCards({ isOver, isRunning }) {
    const { match } = this;
    const { nodes } = match.game;
    const writer = new CardWriter(match.log, this.#display);
    this.#rings = new Rings(runningTimers(match), this.#display.part.topic);

    const contents = nodes.map((id, node) => {
      const status = { role: match.hostOf(node).role ?? undefined, fault: match.faultOf(node) };
      return writer.card(id, status, match.period);
    });
    this.scene.show(contents, {
      board: writer.board(match.period),
      ringLegend: this.#rings.legend,
    });

    const buttons = new MoveButtons(match, this.#display, this.#play);
    for (const [node, tray] of this.trays.entries()) {
      const actionBox = this.#actionBoxes.at(node);
      const actions = isOver ? [] : buttons.actions(node);
      if (actionBox) updateButtons(actionBox, actions);

      const tag = element('b', {}, this.#display.names.tag(nodes[node]));
      const steps = isRunning ? [] : buttons.steps(node);
      tray.replaceChildren(tag, ...(actionBox ? [] : actions), ...steps);
      colorByRole(tray, contents[node]);
    }
  }

  /**
   * Draws the messages of a game that isn't running.
   * @param {{isAnimated: boolean}} options whether to show the last move happening
   * @param {(packet: Packet) => (() => unknown) | null} clickHandlerOf
   */
  showQueues({ isAnimated }, clickHandlerOf) {
    const lastTurn = this.match.turns.at(-1);
    const start = lastTurn?.move.packet ? 0 : arrivalPhase;

    const noted = this.#display.page === 'live game' ? present([lastTurn]) : [];
    const focused = lastTurn?.move.row ? lastTurn.move.node : undefined;
    const notes = this.notesOn(noted).map((note) => ({ ...note, isFocus: note.node === focused }));

    this.animator.play(isAnimated ? secondsPerMove * (1 - start) : 0, (progress) => {
      const phase = interpolate(start, 1, progress);
      const packets = queuedPackets(this.match, this.#display, phase, clickHandlerOf);
      this.drawNetwork(packets, notes, { isMoving: progress < 1 });
    });
  }

  /**
   * @param {DrawnPacket[]} packets
   * @param {Note[]} notes
   * @param {{isMoving: boolean}} options
   */
  drawNetwork(packets, notes, options) {
    const rings = this.match.game.nodes.map((id) => this.#rings.leftAt(id, this.now));
    this.scene.network.draw({ packets, notes, rings, cuts: cutLinks(this.match) }, options);
  }

  /**
   * Puts each node's latest input or output during these turns into plain words.
   * @param {Turn[]} turns
   * @returns {Note[]}
   */
  notesOn(turns) {
    const entries = turns.flatMap((turn) => turn.entries);
    const noteworthy = entries.filter(({ kind }) => kind === 'input' || kind === 'emit');

    return this.match.game.nodes.map((id, node) => {
      const own = noteworthy.filter((entry) => entry.node === id);
      const texts = present(own.map((entry) => plainWordsFor(entry, this.#display)));
      return { node, text: texts.at(-1) ?? '' };
    });
  }
}

/** @param {Match} match */
function runningTimers(match) {
  return match.game.nodes.flatMap((id, node) => {
    const { timers = [] } = match.hostOf(node);
    return timers.map((timer) => ({ ...timer, node: id, end: Infinity }));
  });
}

/**
 * Returns all links to and from the isolated nodes.
 * @param {Match} match
 * @returns {Link[]}
 */
function cutLinks(match) {
  const { nodes } = match.game;
  const positions = range(nodes.length);
  const isolated = positions.filter((node) => match.isIsolated(nodes[node]));

  /** @type {Link[]} */
  const links = [];
  for (const node of isolated) {
    for (const other of positions) links.push([node, other], [other, node]);
  }
  return links;
}

/**
 * Replaces only the buttons that have changed, since replacing one would swallow a click on it.
 * The focus stays where it is.
 * @param {HTMLElement} box
 * @param {HTMLElement[]} buttons
 */
function updateButtons(box, buttons) {
  const oldButtons = [...box.children];

  for (const [position, button] of buttons.entries()) {
    const old = oldButtons.at(position);
    if (old?.isEqualNode(button)) continue;

    const hadFocus = old === document.activeElement;
    if (old) old.replaceWith(button);
    else box.append(button);
    if (hadFocus) button.focus({ preventScroll: true });
  }

  for (const surplus of oldButtons.slice(buttons.length)) surplus.remove();
}
