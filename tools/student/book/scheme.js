// Makes a puzzle follow the book's color scheme instead of the system's. The scheme is in the
// puzzle's address, where book.js has put it.
//
// This is a classic script because it has to run before the page is first painted.

function adoptColorSchemeOfBook() {
  const scheme = new URLSearchParams(location.search).get('scheme');
  if (!scheme) return;

  document.documentElement.style.colorScheme = scheme;

  // A page can't change what prefers-color-scheme matches, so we replace the query itself.
  for (const rule of document.styleSheets[0].cssRules) {
    if (rule instanceof CSSMediaRule && rule.conditionText.includes('prefers-color-scheme: dark')) {
      rule.media.mediaText = scheme === 'dark' ? 'screen' : 'not all';
    }
  }
}

adoptColorSchemeOfBook();
