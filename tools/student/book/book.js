// Makes the theme's mouse-only controls accessible to keyboards and screen readers, on both Debian 12 and 13.

// An overflowing box must be focusable to scroll by keyboard. We recheck when the window resizes or an answer unfolds.
const overflowWatcher = new ResizeObserver(changes => {
  for (const {target} of changes) {
    if (target.scrollWidth > target.clientWidth) target.tabIndex = 0;
    else target.removeAttribute('tabindex');
  }
});
addEventListener('load', () => {
  for (const box of document.querySelectorAll('pre > code, .md-typeset__scrollwrap')) overflowWatcher.observe(box);
  for (const picture of document.querySelectorAll('img.wide')) overflowWatcher.observe(picture.parentNode);
});
document.querySelector('.md-search__scrollwrap').tabIndex = 0;
document.querySelector('.md-search').ariaLabel = 'Search';

// The chapters, the drawer and the search button are labels of invisible checkboxes.
const toggles = '.md-nav__item--nested > label, .md-nav__item--nested > nav > label, label.md-header__button:not([for^=__palette])';
for (const label of document.querySelectorAll(toggles)) {
  const input = label.control;
  Object.assign(label, {tabIndex: 0, role: 'button'});
  label.ariaLabel = {__drawer: 'Contents', __search: 'Search'}[input.id] ?? null;
  label.addEventListener('keydown', event => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();  // the newer theme would click a second time
    label.click();
  });
  label.ariaExpanded = input.checked;
  input.addEventListener('change', () => { label.ariaExpanded = input.checked; });
}

// Tours report their height, which we also request in case a tour loaded before this script.
for (const frame of document.querySelectorAll('.player')) {
  addEventListener('message', ({source, data}) => { if (source === frame.contentWindow) frame.style.height = data.height + 'px'; });
  frame.contentWindow.postMessage('height', '*');
}

// Puzzles are pages of their own, which learn the color scheme from their address (scheme.js).
for (const link of document.querySelectorAll('a.puzzle')) {
  link.addEventListener('click', () => { link.search = 'scheme=' + getComputedStyle(document.body).colorScheme; });
}

// Always print in the light color scheme.
addEventListener('beforeprint', () => {
  const {dataset} = document.body, scheme = dataset.mdColorScheme;
  dataset.mdColorScheme = 'default';
  addEventListener('afterprint', () => { dataset.mdColorScheme = scheme; }, {once: true});
});
