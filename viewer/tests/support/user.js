// Does what a user does, and sees what she sees.

/** @import {Player} from '../../page/player/player.js' */
/** @import {Scene} from '../../page/scene/scene.js' */
import { element, findAll } from '../../page/util/dom.js';
import { assert, started } from './report.js';

export const laptop = { width: 1366, height: 768 };

const roundingPixels = 1;

/**
 * Presses a key while nothing has the focus.
 * @param {string} key
 */
export function press(key) {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
}

/**
 * Returns the first element that matches, and fails the check if there is none.
 * @param {string} selector
 * @param {ParentNode} parent
 */
export function find(selector, parent = document) {
  const [found] = findAll(parent, selector);
  assert(found, `nothing matches ${selector}`);
  return found;
}

/**
 * Asserts that some element matches.
 * @param {string} selector
 * @param {ParentNode} parent
 */
export function assertExists(selector, parent = document) {
  find(selector, parent);
}

/**
 * Returns the text of each element that matches.
 * @param {string} selector
 * @param {ParentNode} parent
 */
export function textsOf(selector, parent = document) {
  return findAll(parent, selector).map(({ textContent }) => textContent);
}

/**
 * Clicks the enabled button or the checkbox whose text begins like this.
 * @param {string} text
 * @param {ParentNode} parent
 */
export function click(text, parent = document) {
  const controls = findAll(parent, 'button:enabled, label');
  const control = controls.find(({ textContent }) => textContent.trim().startsWith(text));
  assert(control, `there is no control "${text}"`);
  control.click();
}

/**
 * Adds a frame to the page, and waits until it has loaded.
 * @param {Record<string, string | number>} attributes
 */
export async function openFrame(attributes) {
  const frame = element('iframe', attributes);
  await new Promise((resolve) => {
    frame.addEventListener('load', resolve);
    document.body.prepend(frame);
  });

  const { contentWindow } = frame;
  assert(contentWindow, 'the frame has no window');
  return { frame, inner: contentWindow };
}

/**
 * Opens a part's tour in a frame, as the book does.
 * @param {string} part
 */
export async function openTour(part) {
  const { frame, inner } = await openFrame({ ...laptop, src: `${part}.html?embedded` });
  /** @type {{player: Player}} */
  const { player } = await started(inner);
  return { frame, inner, player };
}

/**
 * Asserts that the markup in hostile.jsonl, which sets `harmed` or adds an image, has stayed text.
 */
export function assertNothingHasRun() {
  assert(!('harmed' in window) && !document.querySelector('img'), 'markup in the trace has run');
}

/**
 * Asserts that no missing or unformatted value has leaked into a text.
 * @param {string} text
 */
export function assertWellFormed(text) {
  assert(!/undefined|NaN|\[object/.test(text), `it shows ${text}`);
}

/**
 * Checks that no label, disc or card overlaps another or is cut off.
 * @param {Scene} scene
 */
export function assertNothingHidden({ box, cards }) {
  const frame = box.getBoundingClientRect();
  const shapes = findAll(box, '.label, .disc, .card').map((shape) => {
    return { text: shape.textContent, rect: shape.getBoundingClientRect() };
  });

  for (const { text, rect } of shapes) {
    const other = shapes.find((each) => each.rect !== rect && overlap(each.rect, rect));
    assert(!other, `"${text}" overlaps "${other?.text}"`);

    const overhang = Math.max(frame.left - rect.left, rect.right - frame.right);
    assert(overhang <= roundingPixels, `"${text}" is cut off`);
  }

  for (const card of cards) {
    assert(card.box.scrollWidth <= card.box.clientWidth, `${card.box.ariaLabel} overflows`);
  }
}

/**
 * @param {DOMRect} one
 * @param {DOMRect} other
 */
function overlap(one, other) {
  const horizontally = one.left < other.right && other.left < one.right;
  return horizontally && one.top < other.bottom && other.top < one.bottom;
}
