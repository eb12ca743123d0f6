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
  #position;
  #moves;

  /**
   * @param {Match} match
   * @param {Display} display
   * @param {(move: Move) => unknown} play
   * @param {Position} position where the moves are made
   */
  constructor(match, display, play, position = match.position) {
    this.#position = position;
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
    const faults = [...this.#toggleMoves(node), ...this.#movesOf(node, 'crash', 'restart')];
    const faultButtons = faults.map((move) => this.#nodeButton(node, move, move.verb));

    // Inputs that look alike, such as two reads of one key, need only one button.
    const inputs = this.#movesOf(node, 'input').map((move) => this.#handlerButton(node, move));
    const inputsByText = new Map(inputs.map((input) => [input.textContent, input]));
    const sortedTexts = [...inputsByText.keys()].sort();
    const inputButtons = present(sortedTexts.map((text) => inputsByText.get(text)));

    return [...faultButtons, ...inputButtons];
  }

  /**
   * Returns the controls for a node's timers and messages, which a running game handles by itself.
   * @param {number} node
   */
  steps(node) {
    const timers = this.#movesOf(node, 'fire').map((move) => this.#handlerButton(node, move));

    const messageMoves = this.#movesOf(node, 'deliver', 'duplicate', 'lose');
    const inbox = unique(present(messageMoves.map((move) => this.#messageOf(move))));
    const inboxItems = inbox.map((message) => this.#inboxItem(node, message, inbox));

    return [...timers, ...inboxItems];
  }

  /**
   * Creates the button for a move. If the move exceeds a budget, the button is disabled and says
   * why in a tooltip.
   * @param {Move} move
   * @param {Node | string} content
   * @param {string} [name] for screen readers; it must contain the visible text
   */
  create(move, content, name) {
    const budget = this.#exhaustedBudget(move);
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
   * Returns a budget that has nothing left for this move, if there is one.
   * @param {Move} move
   */
  #exhaustedBudget({ costs }) {
    const index = costs.find((budget) => this.#position.budgetsLeft[budget] <= 0);
    return index === undefined ? undefined : this.#match.game.table.budgets[index];
  }

  /**
   * Returns the moves of a live game that isolate or pause the node, or that undo this.
   * @param {number} node
   */
  #toggleMoves(node) {
    const match = this.#match;
    const id = match.game.nodes[node];

    // Pausing stands in for crashing where nodes needn't survive a crash.
    const verbs = [match.isIsolated(id) ? 'reconnect' : 'isolate'];
    if (!match.game.hasCrashes) verbs.push(match.isPaused(id) ? 'resume' : 'pause');

    const names = verbs.map((verb) => `${verb}.${id}`);
    return this.#moves.filter(({ name }) => names.includes(name));
  }

  /**
   * @param {number} node
   * @param {Move} move a timer or an input
   */
  #handlerButton(node, move) {
    const { verb, payload = { name: '', content: '' } } = move;
    const siblings = present(this.#movesOf(node, 'input', 'fire').map((other) => other.payload));
    const exact = `${verb} ${shortSummary(payload, this.#display.names, siblings)}`;

    // A live game has its inputs on the cards, where there is little room.
    const isOnCard = verb === 'input' && this.#display.page === 'live game';
    if (isOnCard) return this.#nodeButton(node, move, this.#plainWords(node, payload) ?? exact);
    return this.#nodeButton(node, move, this.#withPlainWords(node, payload, exact));
  }

  /**
   * Returns a box with the buttons for all copies of one message.
   * @param {number} node
   * @param {TableMessage} message
   * @param {TableMessage[]} inbox
   */
  #inboxItem(node, message, inbox) {
    const { payload } = message;
    const moves = this.#moves.filter((move) => this.#messageOf(move) === message);
    const copyCount = unique(moves.map(({ packet }) => packet)).length;

    const exact = this.#describeMessage(message, inbox, copyCount);
    const description = this.#withPlainWords(node, payload, exact);

    /**
     * @param {string} verb of the move
     * @param {string} action what the page calls it
     * @param {Node | string} content
     */
    const buttonFor = (verb, action, content = action) => {
      const move = moves.find((each) => each.verb === verb);
      if (!move) return null;
      return this.#nodeButton(node, move, content, `${action} the message ${textOf(description)}`);
    };

    const deliverButton =
      buttonFor('deliver', 'deliver', description) ??
      element('button', { disabled: true, title: 'the node is down' }, exact);
    return element(
      'div',
      { class: 'packet' },
      deliverButton,
      buttonFor('duplicate', 'duplicate'),
      buttonFor('lose', 'drop'),
      hasFields(payload) && fieldsFold(payload, exact),
    );
  }

  /**
   * Describes a message in enough detail to tell it from the sender's other ones in the inbox.
   * @param {TableMessage} message
   * @param {TableMessage[]} inbox
   * @param {number} copyCount
   */
  #describeMessage({ from, payload }, inbox, copyCount) {
    const { names } = this.#display;
    const siblings = inbox.filter((other) => other.from === from).map((other) => other.payload);

    const summary = shortSummary(payload, names, siblings);
    const copies = copyCount > 1 ? ` × ${copyCount}` : '';
    return `from ${names.tag(from)}: ${summary}${copies}`;
  }

  /**
   * Puts the topic's plain words, if it has any, above the exact description.
   * @param {number} node
   * @param {Payload} payload
   * @param {string} exact
   */
  #withPlainWords(node, payload, exact) {
    const words = this.#plainWords(node, payload);
    return words ? span('', words, ' ', element('small', {}, exact)) : exact;
  }

  /**
   * @param {number} node
   * @param {Payload} payload what the node would handle
   */
  #plainWords(node, payload) {
    const { view } = this.#match.game.table.hosts[this.#position.hosts[node]];
    return plainWordsFor(payload, this.#display, view ? JSON.parse(view) : undefined);
  }

  /**
   * Creates a button whose accessible name begins with that of its node.
   * @param {number} node
   * @param {Move} move
   * @param {Node | string} content
   * @param {string} action
   */
  #nodeButton(node, move, content, action = textOf(content)) {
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
  const label = `fields of the message ${description}`;
  const summary = element('summary', { 'aria-label': label }, 'fields');
  return element('details', {}, summary, jsonBlock(parseJson(content)));
}
