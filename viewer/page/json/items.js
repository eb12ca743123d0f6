// Splits JSON into its parts without parsing them. The history of a value spans thousands of nearly
// equal states, and this lets us compare them quickly, with their 64-bit integers intact.

/** @typedef {[name: string, source: string]} Item the name is '' in an array */

/**
 * Returns the fields of an object or the elements of an array, and nothing for any other value.
 * @param {string} source valid JSON, or ''
 * @returns {Item[]}
 */
export function itemsOf(source) {
  const isObject = source.startsWith('{');
  if (!isObject && !source.startsWith('[')) return [];

  /** @type {Item[]} */
  const items = [];
  let position = 0;

  /** Returns the text up to the next separator. */
  const take = () => {
    const begin = position + 1;
    position = endOfValue(source, begin);
    return source.slice(begin, position).trim();
  };

  for (let text = take(); text !== ''; text = take()) {
    items.push(isObject ? [JSON.parse(text), take()] : ['', text]);
  }
  return items;
}

/**
 * Returns the source of one field of an object, or '' if it has no such field.
 * @param {string} objectSource
 * @param {string} wanted
 */
export function sourceOfField(objectSource, wanted) {
  return itemsOf(objectSource).find(([name]) => name === wanted)?.[1] ?? '';
}

/**
 * Returns the position of the comma, colon or bracket that follows the name or value at `begin`.
 * @param {string} source
 * @param {number} begin
 */
function endOfValue(source, begin) {
  let depth = 0;
  for (let position = begin; position < source.length; position += 1) {
    const character = source[position];
    if (character === '"') position = endOfString(source, position);
    if (character === '{' || character === '[') depth += 1;
    if (character === '}' || character === ']') depth -= 1;

    const isSeparator = depth === 0 && (character === ',' || character === ':');
    if (isSeparator || depth < 0) return position;
  }
  return source.length;
}

/**
 * Returns the position of the quotation mark that closes the one at `begin`.
 * @param {string} source
 * @param {number} begin
 */
function endOfString(source, begin) {
  let position = begin + 1;
  while (position < source.length && source[position] !== '"') {
    position += source[position] === '\\' ? 2 : 1;
  }
  return position;
}
