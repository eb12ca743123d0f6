// The only module that knows where a live game's nodes run. That is the server of ./lab play
// (tools/student/play/main.cc).

/** @import {LiveTable} from '../table.js' */

const internalServerError = 500;

/**
 * Runs the nodes through these moves, and returns the resulting table. If `version` is that of the
 * previous table, the result is only a supplement to it.
 * @param {string[]} moves
 * @param {string} version
 * @returns {Promise<LiveTable>} rejects with a message for the player
 */
export async function requestTable(moves, version) {
  const request = { method: 'POST', body: moves.join(' ') };
  const response = await fetch(`${location.pathname}?${version}`, request).catch(() => {
    throw new Error('./lab play is not running. Restart it; this page keeps your moves.');
  });
  if (response.ok) return response.json();

  const reason = await response.text();
  const isFaultOfSolution = response.status === internalServerError;
  if (isFaultOfSolution) throw new Error(`Your code has failed outside of a handler: ${reason}`);
  throw new Error(reason);
}
