// Sends the user's edits to the server and receives its updates, 20 times per second.

import { exchange, RejectedRequest } from './server.js';
import { showProblem } from './status.js';

/** @import {Draft} from './draft.js' */
/** @import {Editor} from './editor.js' */
/** @import {Reply} from './server.js' */

const pollIntervalMs = 50;

export class Session {
  #draft;
  #editor;
  #onNews;

  /** A random name, by which the server tells this page from the user's others. */
  #pageName = crypto.getRandomValues(new Uint32Array(2)).join('-');
  #acknowledgedEditCount = 0;
  #appliedOffer = 0;

  /** Where the server believes our cursor to be. */
  #reportedCursor = 0;

  /** The last reply that we showed, as JSON, without the number of its offer. */
  #shownReply = '';

  /**
   * @param {Draft} draft
   * @param {Editor} editor
   * @param {(reply: Reply) => void} onNews called after we have applied a reply with anything new
   */
  constructor(draft, editor, onNews) {
    this.#draft = draft;
    this.#editor = editor;
    this.#onNews = onNews;
  }

  /** Runs until the server rejects a request, as it does after a restart. */
  async run() {
    for (;;) {
      try {
        const reply = await this.#sendEdits();
        this.#considerOffer(reply);
      } catch (error) {
        if (error instanceof RejectedRequest) {
          this.#editor.makeReadOnly();
          showProblem(error.message);
          return;
        }

        showProblem('The editor has ended. Start it again and reload this page.');
        this.#shownReply = ''; // so that any further reply removes the message
      }

      await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
    }
  }

  async #sendEdits() {
    // The user can type more while we wait for the reply.
    const edits = [...this.#draft.pendingEdits];
    const { cursor } = this.#editor;

    const reply = await exchange({
      page: this.#pageName,
      offer: this.#appliedOffer,
      first: this.#acknowledgedEditCount,
      edits,
      // We report only movements, so that the latest wins if the user has two pages open.
      cursor: cursor === this.#reportedCursor ? null : cursor,
    });

    this.#draft.pendingEdits.splice(0, edits.length);
    this.#acknowledgedEditCount += edits.length;
    this.#reportedCursor = cursor;
    return reply;
  }

  /**
   * Applies the reply's updates, unless they are already out of date.
   * @param {Reply} reply
   */
  #considerOffer(reply) {
    // Updates apply only to the text that they were computed for. If the user has typed since, we
    // wait for the next offer.
    if (this.#draft.pendingEdits.length > 0 || this.#editor.isComposing) return;
    this.#appliedOffer = reply.offer;

    const content = JSON.stringify({ ...reply, offer: undefined });
    if (content === this.#shownReply && reply.updates.length === 0) return;
    this.#shownReply = content;

    // When an update shifts our cursor, the server shifts its own copy too.
    this.#editor.applyUpdates(reply);
    this.#reportedCursor = this.#editor.cursor;

    this.#onNews(reply);
  }
}
