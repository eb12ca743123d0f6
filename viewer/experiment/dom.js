// Helpers for finding and creating elements, which the book and the applications' pages also use.

/**
 * Like querySelector(), but for an element that has to exist.
 * @template {Element} [T=HTMLElement]
 * @param {string} selector
 * @param {ParentNode} [root]
 * @returns {T}
 */
export function find(selector, root = document) {
  const found = root.querySelector(selector);
  if (!found) throw new Error(`no element matches ${selector}`);
  return /** @type {T} */ (found);
}

/**
 * Like querySelectorAll(), but returns an array.
 * @template {Element} [T=HTMLElement]
 * @param {string} selector
 * @param {ParentNode} [root]
 * @returns {T[]}
 */
export function findAll(selector, root = document) {
  return /** @type {T[]} */ ([...root.querySelectorAll(selector)]);
}

/**
 * Creates an element, as in `element('p', {className: 'note'}, 'Hello')`.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} [properties]
 * @param {...(Node | string)} children
 */
export function element(tag, properties = {}, ...children) {
  const created = document.createElement(tag);
  Object.assign(created, properties);
  created.append(...children);
  return created;
}

/**
 * Like element(), but for SVG, whose attributes can't be set through properties.
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
export function svgElement(tag, attributes, ...children) {
  const created = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
  created.append(...children);
  return created;
}

/**
 * Returns a new copy of the element inside a <template>.
 * @param {string} id of the template
 */
export function instantiate(id) {
  /** @type {HTMLTemplateElement} */
  const template = find(`#${id}`);
  return /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
}

/**
 * Ignores the second half of a double click, which would make a toggle undo its own action.
 * @param {HTMLElement} button
 * @param {() => void} listener
 */
export function onSingleClick(button, listener) {
  button.addEventListener('click', ({ detail: clickCount }) => {
    if (clickCount <= 1) listener();
  });
}

/**
 * Sets the text of a live region only if it differs, since screen readers announce every write.
 * @param {HTMLElement} region
 * @param {string} text
 */
export function announce(region, text) {
  if (region.textContent !== text) region.textContent = text;
}
