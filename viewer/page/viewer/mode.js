// A page shows either the scene or the space-time diagram. The style sheets arrange it accordingly.

/** Whether the page shows the scene rather than the diagram. */
export function isShowingScene() {
  return document.body.classList.contains('watching');
}

/**
 * Switches between the scene and the diagram.
 * @param {boolean} isShown
 */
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
