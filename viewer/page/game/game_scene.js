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
    const cardsWithActions = this.#isLive ? this.scene.cards : [];
    this.#actionBoxes = cardsWithActions.map(({ box }) =>
      box.appendChild(element('div', { class: 'actions' })),
    );
  }

  /**
   * Brings the cards and the buttons up to date with the match.
   * @param {{isOver: boolean, isRunning: boolean}} state
   */
  showCards(state) {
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

    this.#showButtons(state);
    for (const [node, tray] of this.trays.entries()) colorByRole(tray, contents[node]);
  }

  /**
   * Draws the messages of a game that isn't running.
   * @param {{isAnimated: boolean}} options whether to show the last move happening
   * @param {(packet: Packet) => (() => unknown) | null} clickHandlerOf
   */
  showQueues({ isAnimated }, clickHandlerOf) {
    const lastTurn = this.match.turns.at(-1);
    const notes = lastTurn && this.#isLive ? this.#notesAfter(lastTurn) : [];

    // A move that takes no message from the network skips the part in which one arrives.
    const start = lastTurn?.move.packet ? 0 : arrivalPhase;
    const seconds = isAnimated ? secondsPerMove * (1 - start) : 0;

    this.animator.play(seconds, (progress) => {
      const phase = interpolate(start, 1, progress);
      const packets = queuedPackets(this.match, this.#display, phase, clickHandlerOf);
      this.drawNetwork(packets, notes, { isMoving: progress < 1 });
    });
  }

  /**
   * Draws one frame of the network, adding the timers' rings and the cut links.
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

  get #isLive() {
    return this.#display.page === 'live game';
  }

  /**
   * Returns the notes on one turn, with the focus on the node whose handler has run.
   * @param {Turn} turn
   */
  #notesAfter(turn) {
    const { row, node } = turn.move;
    const actor = row ? node : undefined;
    return this.notesOn([turn]).map((note) => ({ ...note, isFocus: note.node === actor }));
  }

  /** @param {{isOver: boolean, isRunning: boolean}} state */
  #showButtons({ isOver, isRunning }) {
    const buttons = new MoveButtons(this.match, this.#display, this.#play);

    for (const [node, id] of this.match.game.nodes.entries()) {
      const tag = element('b', {}, this.#display.names.tag(id));
      const actions = isOver ? [] : buttons.actions(node);
      const steps = isRunning ? [] : buttons.steps(node);

      if (this.#isLive) {
        updateButtons(this.#actionBoxes[node], actions);
        this.trays[node].replaceChildren(tag, ...steps);
      } else {
        this.trays[node].replaceChildren(tag, ...actions, ...steps);
      }
    }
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
    if (old) {
      old.replaceWith(button);
    } else {
      box.append(button);
    }
    if (hadFocus) button.focus({ preventScroll: true });
  }

  for (const surplus of oldButtons.slice(buttons.length)) surplus.remove();
}
