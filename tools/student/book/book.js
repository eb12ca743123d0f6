// Adapts the theme on every page of the book, mainly so that its mouse-only controls work with
// keyboards and screen readers. It has to suit the versions in both Debian 12 and Debian 13.
//
// MkDocs loads this file as a classic script, so it can't import anything.

/** Makes each box focusable while it overflows, so that a keyboard can scroll it. */
function makeScrollingBoxesFocusable() {
  // A box changes size when the window does, and when the answer that contains it unfolds.
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) {
      if (target.scrollWidth > target.clientWidth) {
        target.setAttribute('tabindex', '0');
      } else {
        target.removeAttribute('tabindex');
      }
    }
  });

  for (const box of document.querySelectorAll('pre > code, .md-typeset__scrollwrap')) {
    observer.observe(box);
  }
  for (const picture of document.querySelectorAll('img.wide')) {
    if (picture.parentElement) observer.observe(picture.parentElement);
  }
}

function makeSearchAccessible() {
  document.querySelector('.md-search')?.setAttribute('aria-label', 'Search');
  document.querySelector('.md-search__scrollwrap')?.setAttribute('tabindex', '0');
}

/**
 * Makes the label of an invisible checkbox behave like a button that expands something.
 * @param {HTMLLabelElement} label
 */
function makeLabelActAsButton(label) {
  /** @type {Record<string, string>} */
  const namesOfIcons = { __drawer: 'Contents', __search: 'Search' };
  const checkbox = /** @type {HTMLInputElement} */ (label.control);

  label.tabIndex = 0;
  label.role = 'button';
  label.ariaLabel = namesOfIcons[checkbox.id] ?? null;

  label.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation(); // the newer theme would click a second time
    label.click();
  });

  const showState = () => {
    label.ariaExpanded = String(checkbox.checked);
  };
  checkbox.addEventListener('change', showState);
  showState();
}

/** The theme uses labels for the chapters, the drawer and the search button. */
function makeTogglesAccessible() {
  const selectors = [
    '.md-nav__item--nested > label',
    '.md-nav__item--nested > nav > label',
    'label.md-header__button:not([for^=__palette])',
  ];

  for (const label of document.querySelectorAll(selectors.join(', '))) {
    if (label instanceof HTMLLabelElement) makeLabelActAsButton(label);
  }
}

/**
 * Gives a frame the height that its page reports.
 * @param {HTMLIFrameElement} frame
 */
function fitFrameToPage(frame) {
  addEventListener('message', ({ source, data }) => {
    if (source === frame.contentWindow) frame.style.height = `${data.height}px`;
  });

  // The page may have sent its first report before this script ran.
  frame.contentWindow?.postMessage('height', '*');
}

function fitFramesToTours() {
  /** @type {NodeListOf<HTMLIFrameElement>} */
  const frames = document.querySelectorAll('.player');
  for (const frame of frames) fitFrameToPage(frame);
}

/**
 * Puts a sandbox in place of the paragraph that stands in for it. Its code is large, so we load it
 * only when it comes into view. With loading="lazy", a browser would begin several screens earlier.
 */
function replaceParagraphWithSandbox() {
  /** @type {HTMLElement | null} */
  const paragraph = document.querySelector('[data-sandbox]');
  const supportsCppExceptions = 'Exception' in (globalThis.WebAssembly ?? {});
  if (!paragraph || !supportsCppExceptions) return;

  const { sandbox: address = '', title = '' } = paragraph.dataset;
  const frame = Object.assign(document.createElement('iframe'), { className: 'sandbox', title });
  paragraph.replaceWith(frame);
  fitFrameToPage(frame);

  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    frame.src = address;
  });
  observer.observe(frame);
}

/** A puzzle is a page of its own, which reads the color scheme from its address (scheme.js). */
function passColorSchemeToPuzzles() {
  /** @type {NodeListOf<HTMLAnchorElement>} */
  const links = document.querySelectorAll('a.puzzle');

  for (const link of links) {
    link.addEventListener('click', () => {
      link.search = `scheme=${getComputedStyle(document.body).colorScheme}`;
    });
  }
}

function useLightColorsUntilPrinted() {
  const { dataset } = document.body;
  const chosenScheme = dataset.mdColorScheme;
  const restore = () => {
    dataset.mdColorScheme = chosenScheme;
  };

  dataset.mdColorScheme = 'default';
  addEventListener('afterprint', restore, { once: true });
}

makeSearchAccessible();
makeTogglesAccessible();
fitFramesToTours();
replaceParagraphWithSandbox();
passColorSchemeToPuzzles();
addEventListener('load', makeScrollingBoxesFocusable);
addEventListener('beforeprint', useLightColorsUntilPrinted);
