// The stream and the servers behind this lesson's experiment. Bytes are numbers, and payloads are ASCII strings.
const lengthSize = 4;
const maxPayload = 1 << 20;

function frameOf(payload) {
  const length = [24, 16, 8, 0].map(shift => payload.length >> shift & 255);
  return [...length, ...new TextEncoder().encode(payload)];
}

// Splits the stream into reads. A cut is the number of bytes before it.
function readsOf(stream, cuts) {
  const ends = [...cuts, stream.length].sort((one, other) => one - other);
  return ends.map((end, i) => stream.slice(ends[i - 1] ?? 0, end));
}

class Decoder {
  buffer = [];
  rejectedLength = null;

  feed(bytes) {
    this.buffer = [...this.buffer, ...bytes];
  }

  // Returns a payload, or null.
  next() {
    if (this.buffer.length < lengthSize) return null;
    const length = this.buffer.slice(0, lengthSize).reduce((sum, byte) => 256 * sum + byte);
    if (length > maxPayload) this.rejectedLength = length;
    if (this.buffer.length < lengthSize + length) return null;

    const payload = this.buffer.slice(lengthSize, lengthSize + length);
    this.buffer = this.buffer.slice(lengthSize + length);
    return String.fromCharCode(...payload);
  }
}

// What each server does once it has fed a read to its decoder. It returns the messages that it finds.
const servers = {
  'keeps no bytes between reads'(decoder) {
    const messages = servers['follows the lesson'](decoder);
    decoder.buffer = [];
    return messages;
  },
  'calls next() once per read': decoder => [decoder.next()].filter(message => message !== null),
  'follows the lesson'(decoder) {
    const messages = [];
    for (let message = decoder.next(); message !== null; message = decoder.next()) messages.push(message);
    return messages;
  },
};

// Returns the server's state after each read, up to the one that makes it give up. `messages` has all of them so far.
function serve(server, reads) {
  const decoder = new Decoder(), states = [];
  let messages = [];
  for (const bytes of reads) {
    decoder.feed(bytes);
    messages = [...messages, ...servers[server](decoder)];
    states.push({messages, buffer: decoder.buffer, rejectedLength: decoder.rejectedLength});
    if (decoder.rejectedLength) break;
  }
  return states;
}
