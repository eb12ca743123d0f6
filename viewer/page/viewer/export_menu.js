// The menu that saves a run in the formats of `./lab view --export`.

/** @import {Run} from '../run/run.js' */
import { element } from '../util/dom.js';
import { button, menu } from '../util/widgets.js';

/** The browser needs the address only until the download has begun. */
const addressLifetimeMs = 1000;

/**
 * Creates the menu, which saves whichever run is active at the time of the click.
 * @param {() => Run} activeRun
 */
export function exportMenu(activeRun) {
  const formats = Object.keys(activeRun().exports);
  const buttons = formats.map((format) => button(format, () => download(activeRun(), format)));
  return menu('Export', buttons);
}

/**
 * @param {Run} run
 * @param {string} format
 */
function download({ head, exports }, format) {
  const { text, extension } = exports[format];
  const stem = (head.title || 'run').replace(/[^\w.-]+/g, '_');
  const address = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));

  element('a', { href: address, download: `${stem}.${extension}` }).click();
  setTimeout(() => URL.revokeObjectURL(address), addressLifetimeMs);
}
