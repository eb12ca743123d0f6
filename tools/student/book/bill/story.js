// The plot of the opening story. In the first round, the reader tricks a bank into paying a bill
// twice. In the second, payments have IDs and the trick no longer works.

/** @import {Party, Stage} from './stage.js' */

/**
 * @typedef {object} Message
 * @property {string} text
 * @property {Party} from
 * @property {Party} to
 * @property {() => void} onArrival
 */

const openingBalance = 100;
const price = 30;

export class Story {
  #stage;
  #hasIds = false;
  #chargeCount = 0;

  /** @param {Stage} stage */
  constructor(stage) {
    this.#stage = stage;
  }

  startWithoutIds() {
    this.#hasIds = false;
    this.#stage.showTask('You are the network. Can you make the bank pay this bill twice?');
    this.#presentBill('You decide which messages arrive and which are lost.');
  }

  #startWithIds() {
    this.#hasIds = true;
    this.#stage.showTask('Does your trick still work?');
    this.#presentBill(
      'Now the phone numbers each payment, and the bank remembers the numbers it has seen.',
    );
  }

  /** @param {string} caption */
  #presentBill(caption) {
    this.#chargeCount = 0;
    this.#showAccount();

    this.#stage.showScene({
      screen: 'Due today',
      caption,
      choices: [{ label: 'Pay the bill', action: () => this.#sendRequest() }],
    });
  }

  #sendRequest() {
    const id = this.#hasIds ? '#1: ' : '';
    const request = this.#chargeCount > 0 ? 'The same request' : 'The request';

    this.#send(`${request} is on its way to the bank.`, {
      text: `${id}Pay $${price} →`,
      from: 'phone',
      to: 'bank',
      onArrival: () => this.#handleRequest(),
    });
  }

  #handleRequest() {
    const isDuplicate = this.#chargeCount > 0;
    if (isDuplicate && this.#hasIds) {
      this.#sendResponse(
        'The bank recognizes payment #1, and repeats its response without paying again.',
      );
      return;
    }

    this.#chargeCount += 1;
    this.#showAccount();
    this.#stage.highlightBalance();

    if (isDuplicate) {
      this.#endWithDoublePayment();
    } else {
      this.#sendResponse(
        `The bank pays, which leaves $${this.#balance}. Its response is on the way back.`,
      );
    }
  }

  /** @param {string} caption */
  #sendResponse(caption) {
    this.#send(caption, {
      text: '← Paid',
      from: 'bank',
      to: 'phone',
      onArrival: () => this.#endWithSinglePayment(),
    });
  }

  /**
   * Puts a message on the wire, and lets the reader decide its fate.
   * @param {string} caption
   * @param {Message} message
   */
  #send(caption, message) {
    const deliver = async () => {
      await this.#stage.deliverMessage(message.to);
      message.onArrival();
    };

    this.#stage.sendMessage(message.text, message.from);
    this.#stage.showScene({
      screen: 'Paying…',
      caption,
      choices: [
        { label: 'Deliver it', action: deliver },
        { label: 'Drop it', action: () => this.#timeOut() },
      ],
    });
  }

  #timeOut() {
    const truth = this.#chargeCount > 0 ? 'has already paid' : 'never got the request';

    this.#stage.dropMessage();
    this.#stage.showScene({
      screen: 'Timed out',
      caption: `The phone hears nothing, and can't tell that the bank ${truth}.`,
      choices: [{ label: 'Retry', action: () => this.#sendRequest() }],
    });
  }

  #endWithDoublePayment() {
    this.#stage.showTask('✓ You win: one bill, two payments.');
    this.#stage.showScene({
      screen: 'Paying…',
      caption:
        `Only $${this.#balance} is left. ` +
        'To the bank, the retry looked exactly like a new payment.',
      choices: [{ label: 'Fix the bug', action: () => this.#startWithIds() }],
    });
  }

  #endWithSinglePayment() {
    const moral =
      'Whatever you drop, the bill is never paid twice. ' +
      'You will build these at-most-once calls in stage 2.';
    const hint = 'The bill was paid once, as it should be. What if the response had never arrived?';

    this.#stage.showScene({
      screen: '✓ Paid',
      caption: this.#hasIds ? moral : hint,
      choices: [{ label: 'Play again', action: () => this.startWithoutIds() }],
    });
  }

  get #balance() {
    return openingBalance - price * this.#chargeCount;
  }

  #showAccount() {
    const charge = `−$${price} ${this.#hasIds ? '(#1)' : 'water'}`;
    this.#stage.showAccount(this.#balance, Array(this.#chargeCount).fill(charge));
  }
}
