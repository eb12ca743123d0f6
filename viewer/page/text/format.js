// Formats counts, times and arbitrary strings. All times in a run are in nanoseconds.

export const nanosecondsPerSecond = 1e9;
const nanosecondsPerMicrosecond = 1e3;

const timeUnits = [
  { symbol: 's', size: nanosecondsPerSecond },
  { symbol: 'ms', size: 1e6 },
  { symbol: 'µs', size: nanosecondsPerMicrosecond },
  { symbol: 'ns', size: 1 },
];

const maxQuotedLength = 24;

/** Matches any control character other than a newline or a tab. */
const unprintable = /[^\P{Cc}\n\t]/u;

/** Matches a long run of escaped bytes in JSON, some of which may happen to be printable. */
const escapedBytes = /(?:\\u00[0-9a-f]{2}[^"\\]?){6,}/g;

/** What we show in place of a string that isn't text. */
export const binaryPlaceholder = 'bytes';

/**
 * Returns "1 event" or "2 events".
 * @param {number} count
 * @param {string} noun
 * @param {string} plural
 */
export function countOf(count, noun, plural = `${noun}s`) {
  return `${count} ${count === 1 ? noun : plural}`;
}

/**
 * Returns "a", "a and b" or "a, b and c".
 * @param {string[]} items
 */
export function listOf(items) {
  if (items.length < 2) return items.join('');
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/**
 * Returns a time such as "0.001500 s", as in a test's report.
 * @param {number} nanoseconds
 */
export function timeText(nanoseconds) {
  // Reports truncate to whole microseconds, whereas toFixed() would round.
  const truncated = nanoseconds - (nanoseconds % nanosecondsPerMicrosecond);
  return `${(truncated / nanosecondsPerSecond).toFixed(6)} s`;
}

/**
 * Returns a duration such as "148 ms", with up to four significant digits.
 * @param {number} nanoseconds
 */
export function durationText(nanoseconds) {
  const unit = timeUnits.find(({ size }) => nanoseconds >= size);
  if (!unit) return '0';

  const rounded = Number((nanoseconds / unit.size).toPrecision(4));
  return `${rounded} ${unit.symbol}`;
}

/**
 * Cuts a text short if it is too long, ending it with an ellipsis.
 * @param {string} text
 * @param {number} maxLength including the ellipsis
 */
export function clipped(text, maxLength) {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/**
 * Replaces a string with a placeholder if it contains control characters.
 * @param {string} text
 */
export function readable(text) {
  return unprintable.test(text) ? binaryPlaceholder : text;
}

/**
 * Replaces the binary data in a text that quotes JSON with its size.
 * @param {string} text
 */
export function withoutBinary(text) {
  return text.replace(escapedBytes, (run) => `‹${run.replace(/\\u00../g, '.').length} bytes›`);
}

/**
 * Quotes the beginning of a string.
 * @param {string} text
 */
export function quoted(text) {
  return `"${clipped(readable(text), maxQuotedLength)}"`;
}
