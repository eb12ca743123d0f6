// Creates the buttons with which the player makes moves.

/** @import {Display} from '../display.js' */
/** @import {Payload} from '../text/summaries.js' */
/** @import {Move, Position} from './game.js' */
/** @import {Match} from './match.js' */
/** @import {TableMessage} from './table.js' */
import { jsonBlock } from '../json/block.js';
import { parseJson } from '../json/parse.js';
import { hasFields, shortSummary } from '../text/summaries.js';
import { plainWordsFor } from '../topics/vocabulary.js';
import { element, span } from '../util/dom.js';
import { present, unique } from '../util/lists.js';

export class MoveButtons {
  #match;
  #display;
  #play;
  #moves;

  /**
   * @param {Match} match
   * @param {Display} display
   * @param {(move: Move) => unknown} play
   * @param {Position} position where the moves are made
   */
  constructor(match, display, play, position = match.position) {
    this.position = position;
    this.#match = match;
    this.#display = display;
    this.#play = play;
    this.#moves = match.game.visibleMoves(position);
  }

  /**
   * Returns the buttons for a node's faults and inputs, which only the player can bring about.
   * @param {number} node
   */
  actions(node) {
    const faults = [...this.#switches(node), ...this.#movesOf(node, 'crash', 'restart')];
    const faultButtons = faults.map((move) => this.#ofNode(node, move, move.verb));

    // Inputs that look alike, such as two reads of one key, need only one button.
    const inputs = this.#movesOf(node, 'input').map((move) => this.#ofHandler(node, move));
    const distinct = new Map(inputs.map((input) => [input.textContent, input]));
    const sorted = [...distinct.keys()].sort().map((text) => distinct.get(text));
    return [...faultButtons, ...present(sorted)];
  }

  /**
   * Returns the controls for a node's timers and messages, which a running game handles by itself.
   * @param {number} node
   */
  steps(node) {
    const timers = this.#movesOf(node, 'fire').map((move) => this.#ofHandler(node, move));
    const moves = this.#movesOf(node, 'deliver', 'duplicate', 'lose');
    const messages = unique(present(moves.map((move) => this.#messageOf(move))));
    return [...timers, ...messages.map((message) => this.#inboxItem(node, message, messages))];
  }

  /**
   * A button is disabled if its move exceeds a budget, and then says so in a tooltip.
   * @param {Move} move
   * @param {Node | string} content
   * @param {string} [name] for screen readers; it must contain the visible text
   */
  create(move, content, name) {
    const spent = move.costs.find((budget) => this.position.left[budget] <= 0);
    const budget = spent === undefined ? undefined : this.#match.game.table.budgets[spent];
    const attributes = {
      class: `move ${move.verb}`,
      'data-move': move.name,
      'aria-label': name,
      disabled: budget !== undefined,
      title: budget ? `This puzzle has no more ${budget.noun}; it allows ${budget.count}.` : name,
      onclick: () => this.#play(move),
    };
    return element('button', attributes, content);
  }

  /**
   * Returns the moves of a live game that isolate or pause the node, or that undo this.
   * @param {number} node
   */
  #switches(node) {
    const match = this.#match;
    const id = match.game.nodes[node];

    // Pausing stands in for crashing where nodes needn't survive a crash.
    const verbs = [match.isIsolated(id) ? 'reconnect' : 'isolate'];
    if (!match.game.hasCrashes) verbs.push(match.isPaused(id) ? 'resume' : 'pause');
    return this.#moves.filter(({ name }) => verbs.some((verb) => name === `${verb}.${id}`));
  }

  /**
   * @param {number} node
   * @param {Move} move a timer or an input
   */
  #ofHandler(node, move) {
    const { verb, payload = { name: '', content: '' } } = move;
    const rivals = present(this.#movesOf(node, 'input', 'fire').map((other) => other.payload));
    const exact = `${verb} ${shortSummary(payload, this.#display.names, rivals)}`;

    // A live game has its inputs on the cards, where there is little room.
    const isOnCard = verb === 'input' && this.#display.page === 'live game';
    const words = plainWordsFor(payload, this.#display);
    return this.#ofNode(node, move, isOnCard ? (words ?? exact) : this.#described(payload, exact));
  }

  /**
   * Returns a box with the buttons for all copies of one message.
   * @param {number} node
   * @param {TableMessage} message
   * @param {TableMessage[]} inbox
   */
  #inboxItem(node, message, inbox) {
    const { from, payload } = message;
    const { names } = this.#display;
    const moves = this.#moves.filter((move) => this.#messageOf(move) === message);
    const copyCount = unique(moves.map(({ packet }) => packet)).length;

    const rivals = inbox.filter((other) => other.from === from).map((other) => other.payload);
    const summary = shortSummary(payload, names, rivals) + (copyCount > 1 ? ` × ${copyCount}` : '');
    const exact = `from ${names.tag(from)}: ${summary}`;
    const description = this.#described(payload, exact);

    /**
     * @param {string} verb
     * @param {Node | string} content
     * @param {string} action
     */
    const buttonFor = (verb, content, action) => {
      const move = moves.find((each) => each.verb === verb);
      return (
        move && this.#ofNode(node, move, content, `${action} the message ${textOf(description)}`)
      );
    };

    return element(
      'div',
      { class: 'packet' },
      buttonFor('deliver', description, 'deliver') ??
        element('button', { disabled: true, title: 'the node is down' }, exact),
      buttonFor('duplicate', 'duplicate', 'duplicate'),
      buttonFor('lose', 'drop', 'drop'),
      hasFields(payload) && fieldsFold(payload, exact),
    );
  }

  /**
   * Puts the topic's plain words, if it has any, above the exact description.
   * @param {Payload} payload
   * @param {string} exact
   */
  #described(payload, exact) {
    const words = plainWordsFor(payload, this.#display);
    return words ? span('', words, ' ', element('small', {}, exact)) : exact;
  }

  /**
   * @param {number} node
   * @param {Move} move
   * @param {Node | string} content
   * @param {string} action
   */
  #ofNode(node, move, content, action = textOf(content)) {
    const name = this.#display.names.full(this.#match.game.nodes[node]);
    return this.create(move, content, `${name}: ${action}`);
  }

  /**
   * @param {number} node
   * @param {...string} verbs
   */
  #movesOf(node, ...verbs) {
    return this.#moves.filter((move) => move.node === node && verbs.includes(move.verb));
  }

  /** @param {Move} move */
  #messageOf({ packet }) {
    return packet && this.#match.game.table.messages[packet.message];
  }
}

/** @param {Node | string} content */
function textOf(content) {
  return typeof content === 'string' ? content : (content.textContent ?? '');
}

/**
 * @param {Payload} payload
 * @param {string} description
 */
function fieldsFold({ content }, description) {
  const summary = element(
    'summary',
    { 'aria-label': `fields of the message ${description}` },
    'fields',
  );
  return element('details', {}, summary, jsonBlock(parseJson(content)));
}
