// Opens a live game, and keeps it in step with the browser's address.

/** @import {Part} from '../../part.js' */
/** @import {Transport} from './session.js' */
import { prefersReducedMotion } from '../../util/animation.js';
import { movesInAddress, storeMovesInAddress } from '../move_names.js';
import { LivePage } from './live_page.js';
import { Session } from './session.js';

const waitingNotice = 'The clock is stopped. Press Run to continue.';

/**
 * Opens the game after the moves in the address, or after those of a counterexample. If there are
 * none, it starts running by itself.
 * @param {Part} part
 * @param {Transport} transport
 */
export async function startLiveGame(part, transport) {
  const session = new Session(transport);
  const first = await session.play([]);
  if (!first) throw new Error('the first request was canceled');

  const page = new LivePage(session, first, part);
  addEventListener('hashchange', () => page.go(movesInAddress() ?? []));

  // The address lacks the moves that a running game has made by itself, which Back should restore.
  addEventListener('click', ({ target }) => {
    if (target instanceof HTMLAnchorElement) storeMovesInAddress(page.match.names);
  });

  const { opening } = first.game.table;
  const moves = movesInAddress() ?? (opening.length > 0 ? opening : null);
  if (moves) {
    await page.go(moves);
    const isWaiting = !page.showsHarm && page.match.turns.length === moves.length;
    if (isWaiting) page.controls.showNotice(waitingNotice);
  } else if (!first.verdict && !prefersReducedMotion()) {
    await page.run([]);
  }
  return page;
}
