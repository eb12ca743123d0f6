// A tour inside a lesson of the book, where it has only a title and the player.

/** @import {Display} from '../display.js' */
/** @import {Run} from '../run/run.js' */
import { Player } from '../player/player.js';
import { byId, element } from '../util/dom.js';
import { reportHeightToBook } from './book_frame.js';
import { setShowingScene } from './mode.js';

/** The query with which the book opens a tour in a frame. */
export const embeddedQuery = '?embedded';

/**
 * Builds the page. Its link opens the full viewer at whichever event the player is showing.
 * @param {Run} run
 * @param {Display} display
 */
export function embedTour(run, display) {
  document.title = run.head.title;
  document.body.classList.add('embedded');
  setShowingScene(true);

  const attributes = { href: `${location.pathname}#event/1`, 'aria-label': 'Space-time diagram' };
  const link = element('a', { ...attributes, target: '_top' }, 'Diagram');
  byId('head').append(element('h1', {}, run.head.title), link);

  const player = new Player(run, display, () => {
    const event = player.stop.focus ?? player.event;
    link.hash = `event/${event.index + 1}`;
  });

  reportHeightToBook();
  return { player };
}
