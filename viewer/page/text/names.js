// What the page calls each node.
//
// A node has a full name, such as "server 21", and a tag, such as "S21". The scene uses tags, as
// the Raft paper does, because a bare "21" could be mistaken for a term.

/** Reports print ids from this one on in hexadecimal (runtime/codec/id_text.cc). */
const firstHexadecimalId = 2 ** 16;

/**
 * An id is a number in an event, but a string if it is large or the key of a map in a view.
 * @typedef {number | string} AnyId
 */

/**
 * Whether reports print this id in hexadecimal.
 * @param {number} id
 */
export function isHexadecimal(id) {
  return id >= firstHexadecimalId;
}

/**
 * Returns "7" or "0x1dbc7a41".
 * @param {number} id
 */
export function idText(id) {
  return isHexadecimal(id) ? `0x${id.toString(16).padStart(8, '0')}` : String(id);
}

export class Names {
  #nouns;

  /** @param {Map<number, string>} nouns for each node, a noun such as "server" */
  constructor(nouns) {
    this.#nouns = nouns;
  }

  /**
   * Whether the id belongs to one of the nodes.
   * @param {AnyId} id
   */
  has(id) {
    return this.#nouns.has(Number(id));
  }

  /**
   * Returns a noun such as "server".
   * @param {AnyId} id
   */
  noun(id) {
    return this.#nouns.get(Number(id)) ?? 'node';
  }

  /**
   * Returns a name such as "server 21".
   * @param {AnyId} id
   */
  full(id) {
    return `${this.noun(id)} ${idText(Number(id))}`;
  }

  /**
   * Returns a tag such as "S21". A hexadecimal id can't be mistaken for a term, and stays as it is.
   * @param {AnyId} id
   */
  tag(id) {
    const text = idText(Number(id));
    if (!this.has(id) || isHexadecimal(Number(id))) return text;

    const lastWord = this.noun(id).split(' ').at(-1) ?? '';
    return lastWord.charAt(0).toUpperCase() + text;
  }

  /**
   * Names a client of the whole system. Such clients have ids of their own, so a node that we call
   * "client 7" may be used by a different client 7.
   * @param {number} id
   */
  client(id) {
    return this.noun(id) === 'client' ? `user ${id}` : `client ${id}`;
  }
}
