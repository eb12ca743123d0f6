// The stream and the servers behind this lesson's experiment. Bytes are numbers, and payloads are
// ASCII strings.

/**
 * @typedef {object} ServerState
 * @property {string[]} messages all that the server has found so far
 * @property {number[]} buffer
 * @property {number | null} rejectedLength the length that made the server give up, if any
 */

const lengthSize = 4;
const maxPayload = 1 << 20;

/**
 * Returns the bytes of a frame, which are a big-endian length followed by the payload.
 * @param {string} payload
 */
export function frameOf(payload) {
  const header = new Uint8Array(lengthSize);
  new DataView(header.buffer).setUint32(0, payload.length);
  return [...header, ...new TextEncoder().encode(payload)];
}

/**
 * Splits a stream into reads.
 * @param {number[]} stream
 * @param {number[]} cuts each one is the number of bytes before it
 */
export function readsOf(stream, cuts) {
  const ends = [...cuts, stream.length].sort((a, b) => a - b);
  const starts = [0, ...ends];
  return ends.map((end, index) => stream.slice(starts[index], end));
}

class Decoder {
  /** @type {number[]} */
  buffer = [];

  /** @type {number | null} */
  rejectedLength = null;

  /** @param {number[]} bytes */
  feed(bytes) {
    this.buffer = [...this.buffer, ...bytes];
  }

  /** Removes the next frame and returns its payload, or returns null if it is incomplete. */
  next() {
    if (this.buffer.length < lengthSize) return null;

    const header = Uint8Array.from(this.buffer.slice(0, lengthSize));
    const length = new DataView(header.buffer).getUint32(0);
    if (length > maxPayload) this.rejectedLength = length;

    const frameSize = lengthSize + length;
    if (this.buffer.length < frameSize) return null;

    const payload = this.buffer.slice(lengthSize, frameSize);
    this.buffer = this.buffer.slice(frameSize);
    return String.fromCharCode(...payload);
  }
}

/** @param {Decoder} decoder */
function takeAll(decoder) {
  const messages = [];
  for (let message = decoder.next(); message !== null; message = decoder.next()) {
    messages.push(message);
  }
  return messages;
}

/** @param {Decoder} decoder */
function takeAllAndDiscardRest(decoder) {
  const messages = takeAll(decoder);
  decoder.buffer = [];
  return messages;
}

/** @param {Decoder} decoder */
function takeOne(decoder) {
  const message = decoder.next();
  return message === null ? [] : [message];
}

/**
 * How each server takes messages from its decoder after a read.
 * @type {Record<string, (decoder: Decoder) => string[]>}
 */
export const servers = {
  'keeps no bytes between reads': takeAllAndDiscardRest,
  'calls next() once per read': takeOne,
  'follows the lesson': takeAll,
};

/**
 * Returns the server's state after each read, up to the one that makes it give up.
 * @param {string} server a key of `servers`
 * @param {number[][]} reads
 * @returns {ServerState[]}
 */
export function serve(server, reads) {
  const takeMessages = servers[server];
  const decoder = new Decoder();
  const messages = [];
  const states = [];

  for (const bytes of reads) {
    decoder.feed(bytes);
    messages.push(...takeMessages(decoder));

    const { buffer, rejectedLength } = decoder;
    states.push({ messages: [...messages], buffer, rejectedLength });
    if (rejectedLength) break;
  }
  return states;
}
