// Formats numbers together with their units.

/**
 * Returns, for example, "2.5 ms", "250 ms" or "2.5 s".
 * @param {number} ms
 */
export function formatDuration(ms) {
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${ms.toFixed(0)} ms`;
  return `${(ms / 1000).toFixed(1)} s`;
}

/** @param {number} bytes */
export function formatSize(bytes) {
  return bytes < 10000 ? `${bytes} bytes` : `${Math.round(bytes / 1000)} kB`;
}

/**
 * Returns, for example, "1 key" or "3 keys".
 * @param {number} count
 * @param {string} noun
 */
export function countOf(count, noun) {
  return count === 1 ? `1 ${noun}` : `${count} ${noun}s`;
}

/**
 * Returns, for example, "25%" or "under 1%".
 * @param {number} part
 * @param {number} whole
 */
export function formatShare(part, whole) {
  const percent = (100 * part) / whole;
  return percent > 0 && percent < 1 ? 'under 1%' : `${Math.round(percent)}%`;
}
