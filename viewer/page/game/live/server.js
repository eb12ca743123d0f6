// Reaches the nodes of a live game through the server of ./lab play (tools/student/play/main.cc).

/** @import {Transport} from './session.js' */

const internalServerError = 500;

/** @type {Transport} */
export const serverTransport = { requestTable, addressOfGame: (name) => name };

/**
 * @param {string[]} moves
 * @param {string} version
 */
async function requestTable(moves, version) {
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
