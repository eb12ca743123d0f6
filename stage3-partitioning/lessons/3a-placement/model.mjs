// The placements behind this lesson's experiment. A position on the ring is the 64-bit hash of a
// key or token.

/**
 * @typedef {object} Token
 * @property {string} node
 * @property {bigint} position
 */

const wordSize = 8;

/** @param {bigint} value */
function wrapTo64Bits(value) {
  return BigInt.asUintN(64, value);
}

/**
 * One step of SplitMix64.
 * @param {bigint} value
 */
function mix(value) {
  let mixed = wrapTo64Bits(value + 0x9e3779b97f4a7c15n);
  mixed = wrapTo64Bits((mixed ^ (mixed >> 30n)) * 0xbf58476d1ce4e5b9n);
  mixed = wrapTo64Bits((mixed ^ (mixed >> 27n)) * 0x94d049bb133111ebn);
  return mixed ^ (mixed >> 31n);
}

/** @param {Uint8Array} bytes */
function littleEndianValue(bytes) {
  return bytes.reduceRight((value, byte) => (value << 8n) | BigInt(byte), 0n);
}

/**
 * The same function as good_hash() in api/placement.h.
 * @param {string} key
 */
export function hash(key) {
  const bytes = new TextEncoder().encode(key);

  let state = BigInt(bytes.length);
  for (let start = 0; start < bytes.length; start += wordSize) {
    const word = littleEndianValue(bytes.slice(start, start + wordSize));
    state = mix(state ^ word);
  }
  return mix(state);
}

/**
 * Returns the nodes' tokens in clockwise order, which the other functions expect.
 * @param {string[]} nodes
 * @param {number} tokensPerNode
 * @param {string} [prefix] goes in front of each node's name before it is hashed
 * @returns {Token[]}
 */
export function tokensOf(nodes, tokensPerNode, prefix = '') {
  const tokens = [];
  for (const node of nodes) {
    for (let number = 0; number < tokensPerNode; number++) {
      tokens.push({ node, position: hash(`${prefix}${node}/${number}`) });
    }
  }
  return tokens.sort((a, b) => Number(a.position - b.position));
}

/**
 * Returns the index of the first token at or after a position, wrapping around at the end.
 * @param {Token[]} tokens
 * @param {bigint} position
 */
export function indexOfNextToken(tokens, position) {
  const index = tokens.findIndex((token) => token.position >= position);
  return index === -1 ? 0 : index;
}

/**
 * Returns the owner under consistent hashing, which is the node with the next token.
 * @param {Token[]} tokens
 * @param {bigint} position
 */
export function ownerOnRing(tokens, position) {
  return tokens[indexOfNextToken(tokens, position)].node;
}

/**
 * Returns the owner under the naive placement, hash % n.
 * @param {string[]} nodes
 * @param {bigint} position
 */
export function ownerByRemainder(nodes, position) {
  return nodes[Number(position % BigInt(nodes.length))];
}

/**
 * Returns all nodes, in the order in which a clockwise walk from a position first meets them.
 * @param {Token[]} tokens
 * @param {bigint} position
 */
export function preferenceList(tokens, position) {
  const first = indexOfNextToken(tokens, position);
  const walk = [...tokens.slice(first), ...tokens.slice(0, first)];
  return [...new Set(walk.map((token) => token.node))];
}
