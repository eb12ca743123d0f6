// A page shows either the scene or the space-time diagram. The style sheets arrange it accordingly.

export function isShowingScene() {
  return document.body.classList.contains('watching');
}

/** @param {boolean} isShown */
export function setShowingScene(isShown) {
  document.body.classList.toggle('watching', isShown);
}

/**
 * A canvas doesn't follow the style sheet, so it must be repainted for a new color scheme.
 * @param {() => void} repaint
 */
export function onNewColorScheme(repaint) {
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', repaint);
}
