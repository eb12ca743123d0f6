// The requests that a page makes to its server (server.h). README.md explains the protocol. All
// positions count code points, and an author is an index into `people`.

/**
 * @typedef {[author: number, text: string]} Run consecutive characters by the same author
 * @typedef {[at: number, erasedCount: number, inserted: string]} LocalEdit
 * @typedef {[at: number, erasedCount: number, inserted: Run[]]} Update
 * @typedef {[author: number, updates: Update[]]} Step one change in the history
 * @typedef {[author: number, position: number]} Cursor
 *
 * @typedef {object} ExchangeRequest
 * @property {string} page distinguishes this page from the user's others
 * @property {number} offer the number of the last offer that we applied
 * @property {number} first the sequence number of the first of these edits
 * @property {LocalEdit[]} edits
 * @property {number | null} cursor null if the user hasn't moved it
 *
 * @typedef {object} Reply
 * @property {number} offer the number under which the server offers these updates
 * @property {Update[]} updates
 * @property {string[]} people the authors' names
 * @property {number} self the author who uses this server
 * @property {Cursor[]} cursors those of the other authors
 * @property {boolean} isCut whether the server is disconnected from its peers
 * @property {[author: number, changeCount: number][]} waiting what each peer has yet to receive
 * @property {[begin: number, end: number][]} unsent the characters that some peer lacks
 * @property {number} steps the length of the history
 * @property {number[]} merges for each merge so far, the author whose changes we merged
 * @property {string} problem
 *
 * @typedef {object} Merge
 * @property {[title: string, text: Run[]][]} texts the base, the two sides, and the result
 * @property {string} order explains the order of the concurrent insertions
 */

/** The server is running, but has rejected a request. */
export class RejectedRequest extends Error {}

/** @param {Response} response */
async function readJson(response) {
  if (!response.ok) throw new RejectedRequest(await response.text());
  return response.json();
}

/**
 * @param {string} address
 * @param {unknown} body
 */
function post(address, body) {
  return fetch(address, { method: 'POST', body: JSON.stringify(body) }).then(readJson);
}

/**
 * Sends the user's edits, and returns the updates that bring her text up to date.
 * @param {ExchangeRequest} request
 * @returns {Promise<Reply>}
 */
export function exchange(request) {
  return post('exchange', request);
}

/**
 * Disconnects the server from its peers, or reconnects it.
 * @param {boolean} isCut
 */
export function setCut(isCut) {
  return post('cut', isCut);
}

/**
 * Returns the rest of the history.
 * @param {number} first the number of steps to skip
 * @returns {Promise<Step[]>}
 */
export function fetchHistory(first) {
  return fetch(`history/${first}`).then(readJson);
}

/**
 * Returns the details of one of the merges that a reply lists.
 * @param {number} number
 * @returns {Promise<Merge>}
 */
export function fetchMerge(number) {
  return fetch(`merges/${number}`).then(readJson);
}
