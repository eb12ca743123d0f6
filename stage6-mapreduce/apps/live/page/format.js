// Formats numbers and lists for the page, which is in English whatever the browser's language.

// Unlike the American style, the British one has no comma before "and".
const listFormat = new Intl.ListFormat('en-GB');

/**
 * Returns a number such as "12,500".
 * @param {number} count
 */
export function formatCount(count) {
  return count.toLocaleString('en');
}

/**
 * Returns, for example, "partition 4" or "partitions 0, 2 and 3".
 * @param {number[]} numbers
 */
export function formatPartitions(numbers) {
  const noun = numbers.length === 1 ? 'partition' : 'partitions';
  return `${noun} ${listFormat.format(numbers.map(String))}`;
}
