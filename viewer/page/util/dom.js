// Builds DOM elements. Text always becomes a text node, so nothing in a run is parsed as HTML.

/**
 * Children that are null, undefined or false are skipped, which lets a caller write
 * `isShown && child`.
 * @typedef {Node | string | null | undefined | false} Child
 */

/**
 * A function is added as a listener, as in `onclick`. True sets an attribute without a value,
 * while false and undefined omit it.
 * @typedef {string | number | boolean | undefined | (() => unknown)} AttributeValue
 */

/**
 * Creates an element, as in `element('a', { href }, 'Back')`.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, AttributeValue>} attributes
 * @param {...Child} children
 */
export function element(tag, attributes = {}, ...children) {
  const created = document.createElement(tag);

  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      created.addEventListener(name.slice('on'.length), () => value());
    } else if (value === true) {
      created.setAttribute(name, '');
    } else if (value !== false && value !== undefined) {
      created.setAttribute(name, String(value));
    }
  }

  setChildren(created, ...children);
  return created;
}

/**
 * Like replaceChildren(), but skips the children that are absent.
 * @param {Element} parent
 * @param {...Child} children
 */
export function setChildren(parent, ...children) {
  parent.replaceChildren(...children.flatMap((child) => (child ? [child] : [])));
}

/**
 * Creates a span with these classes.
 * @param {string} className
 * @param {...Child} children
 */
export function span(className, ...children) {
  return element('span', { class: className }, ...children);
}

/**
 * Joins the names that are present, as in `classNames('chip', isNew && 'fresh')`.
 * @param {...(string | false | null | undefined)} names
 */
export function classNames(...names) {
  return names.filter(Boolean).join(' ');
}

/**
 * Wraps the text in a <mark> if the condition holds.
 * @param {string} text
 * @param {boolean} isMarked
 */
export function markedIf(text, isMarked) {
  return isMarked ? element('mark', {}, text) : text;
}

/**
 * Returns one of the elements in page.html.
 * @param {string} id
 */
export function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`the page has no element "${id}"`);
  return found;
}

/**
 * Like querySelectorAll(), but returns an array.
 * @param {ParentNode} parent
 * @param {string} selector
 * @returns {HTMLElement[]}
 */
export function findAll(parent, selector) {
  return Array.from(parent.querySelectorAll(selector));
}

/**
 * Leaves an unchanged text alone, so that a screen reader doesn't repeat it.
 * @param {Element} target
 * @param {string} text
 */
export function setText(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

/**
 * Has a screen reader say the text.
 * @param {string} text
 */
export function announce(text) {
  byId('status').textContent = text;
}

/**
 * Keeps a box from shrinking, so that the controls below it don't move away from the pointer.
 * @param {HTMLElement} box
 */
export function keepHeight(box) {
  box.style.minHeight = `${box.offsetHeight}px`;
}

/**
 * Calls `action` whenever resizing the window changes the width of a visible box.
 * @param {HTMLElement} box
 * @param {() => void} action
 */
export function onNewWidth(box, action) {
  let width = box.clientWidth;
  addEventListener('resize', () => {
    if (box.clientWidth > 0 && box.clientWidth !== width) action();
    width = box.clientWidth;
  });
}
