// Helpers for arrays.

/**
 * Returns 0, 1, ..., count - 1.
 * @param {number} count
 */
export function range(count) {
  return Array.from({ length: count }, (_, index) => index);
}

/**
 * Keeps the first of each set of equal items.
 * @template T
 * @param {T[]} items
 */
export function unique(items) {
  return [...new Set(items)];
}

/**
 * Drops the items that are null, undefined or false.
 * @template T
 * @param {(T | null | undefined | false)[]} items
 * @returns {T[]}
 */
export function present(items) {
  return items.flatMap((item) =>
    item === null || item === undefined || item === false ? [] : [item],
  );
}

/**
 * Puts a separator between neighboring items, like join() but without making a string of them.
 * @template Item, Separator
 * @param {Item[]} items
 * @param {Separator} separator
 * @returns {(Item | Separator)[]}
 */
export function separated(items, separator) {
  return items.flatMap((item, index) => (index === 0 ? [item] : [separator, item]));
}

/**
 * Returns a sorted copy.
 * @param {number[]} numbers
 */
export function ascending(numbers) {
  return numbers.toSorted((one, other) => one - other);
}

/**
 * Returns the position of the last item whose key is at most `limit`, or -1.
 * @template T
 * @param {T[]} sorted in ascending order of their keys
 * @param {number} limit
 * @param {(item: T) => number} keyOf
 */
export function lastAtMost(sorted, limit, keyOf = Number) {
  let low = 0;
  let high = sorted.length;

  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (keyOf(sorted[middle]) <= limit) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low - 1;
}

/**
 * Appends an item to the list that a map has for the key, creating the list if necessary.
 * @template Key, Item
 * @param {Map<Key, Item[]>} lists
 * @param {Key} key
 * @param {Item} item
 */
export function addToList(lists, key, item) {
  const list = lists.get(key);
  if (list) {
    list.push(item);
  } else {
    lists.set(key, [item]);
  }
}
