// The picture of the opening story: a phone, a bank, the wire between them, and two buttons.

import { find, findAll } from '../../../../viewer/experiment/dom.js';

/**
 * @typedef {'phone' | 'bank'} Party
 *
 * @typedef {object} Choice
 * @property {string} label
 * @property {() => void | Promise<void>} action
 *
 * @typedef {object} Scene
 * @property {string} screen what the phone displays
 * @property {string} caption
 * @property {Choice[]} choices one or two
 */

const markup = `
  <section class="bill" aria-label="Pay a bill">
    <strong class="task"></strong>
    <div class="parties">
      <div class="phone">Water bill <b>$30</b> <span class="screen"></span></div>
      <div class="wire"><span class="message"></span></div>
      <div class="bank">Bank<br>balance <b class="balance"></b> <span class="charges"></span></div>
    </div>
    <p role="status"></p>
    <button class="md-button"></button><button class="md-button"></button>
  </section>`;

const animationMs = 450;
const highlighted = { scale: 1.5, color: '#ffb938' };

/** The keyframes of a message at either end of the wire. It normally rests in the middle. */
const messageAt = {
  phone: { left: '0%', opacity: 0 },
  bank: { left: '100%', opacity: 0 },
};
const atRest = {};

/**
 * @param {HTMLElement} target
 * @param {Keyframe} from
 * @param {Keyframe} to
 */
function animate(target, from, to) {
  const isMotionReduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
  return target.animate([from, to], isMotionReduced ? 0 : animationMs).finished;
}

export class Stage {
  #root;
  #message;
  #isDelivering = false;

  /** @param {HTMLElement} paragraph the paragraph below which the picture goes */
  constructor(paragraph) {
    paragraph.insertAdjacentHTML('afterend', markup);
    this.#root = find('.bill');
    this.#message = find('.message', this.#root);
  }

  /** @param {string} task */
  showTask(task) {
    find('.task', this.#root).textContent = task;
  }

  /**
   * @param {number} balance in dollars
   * @param {string[]} charges the lines of the bank's statement
   */
  showAccount(balance, charges) {
    find('.balance', this.#root).textContent = `$${balance}`;
    find('.charges', this.#root).textContent = charges.map((line) => `${line}\n`).join('');
  }

  highlightBalance() {
    animate(find('.balance', this.#root), highlighted, atRest);
  }

  /** @param {Scene} scene */
  showScene({ screen, caption, choices }) {
    find('.screen', this.#root).textContent = screen;
    find('[role=status]', this.#root).textContent = caption;

    const buttons = findAll('button', this.#root);
    for (const [index, button] of buttons.entries()) {
      const choice = choices.at(index);

      // Hiding the focused button would cost a keyboard user her place on the page.
      if (!choice && button === document.activeElement) buttons[0].focus();

      button.hidden = !choice;
      button.textContent = choice?.label ?? '';

      // Assigning to onclick replaces the previous scene's handler.
      button.onclick = async () => {
        if (!this.#isDelivering) await choice?.action();
      };
    }
  }

  /**
   * Moves a new message from its sender to the middle of the wire.
   * @param {string} text
   * @param {Party} sender
   */
  sendMessage(text, sender) {
    this.#message.textContent = text;
    this.#message.classList.remove('lost');
    animate(this.#message, messageAt[sender], atRest);
  }

  /**
   * Moves the message on to its receiver. The buttons do nothing until it has arrived.
   * @param {Party} receiver
   */
  async deliverMessage(receiver) {
    this.#isDelivering = true;
    await animate(this.#message, atRest, messageAt[receiver]);
    this.#isDelivering = false;

    this.#message.textContent = '';
  }

  dropMessage() {
    this.#message.classList.add('lost');
  }
}
