// The register's 15 bytes, which the reader cuts into reads. The server takes them one after another, in a loop.
const sent = ['12', '', '5'], frames = sent.map(frameOf), stream = frames.flat();
const settings = {server: 'keeps no bytes between reads', cuts: ['6', '10']};
const msPerRead = 1600;
let now = msPerRead - 1;  // the first read has just been decoded

const byteWidth = 23, streamTop = 36, bufferTop = 130;
const edgeOf = position => 7 + byteWidth * position;  // the left edge of a byte
const quoted = message => `"${message}"`;
const listOf = messages => messages.map(quoted).join(', ') || 'nothing';

// Draws the bytes of the stream from position `from` up to `to`. Characters have quotes, as in the lesson's table.
function drawBytes(from, to, top, style) {
  return stream.slice(from, to).map((byte, i) => [
    box(edgeOf(from + i) + 1, top, byteWidth - 2, 28, `hollow ${style}`),
    text(edgeOf(from + i + 0.5), top + 14, byte < 32 ? byte : `'${String.fromCharCode(byte)}'`),
  ]);
}

function drawFrames() {
  return frames.map((frame, i) => {
    const from = frames.slice(0, i).flat().length, left = edgeOf(from) + 3, right = edgeOf(from + frame.length) - 3;
    return [text((left + right) / 2, 10, `frame ${quoted(sent[i])}`), line([[left, 28], [left, 23], [right, 23], [right, 28]], 'grid')];
  });
}

// A handle below each gap between two bytes invites a cut there.
function drawCuts(cuts) {
  return stream.slice(1).map((_, i) => {
    const x = edgeOf(i + 1);
    return cuts.includes(i + 1) ? [line([[x, 30], [x, 78]], 'orange'), disk(x, 78, 7, 'orange')] : disk(x, 78, 5, 'hollow gray');
  });
}

function drawMessages({messages, rejectedLength}) {
  const slots = sent.map((expected, i) => {
    const x = 96 + 56 * i, style = i >= messages.length ? 'gray dashed' : messages[i] === expected ? 'green' : 'red';
    return [box(x, 178, 48, 28, `hollow ${style}`), i < messages.length ? text(x + 24, 192, quoted(messages[i]), style) : []];
  });
  return [text(7, 192, 'messages', 'start'), slots, rejectedLength ? text(353, 192, 'gives up', 'end red') : []];
}

// The bytes of the current read slide into the buffer and rest there, until the decoder removes what it can.
function drawServer(reads, states) {
  const turn = Math.floor(now / msPerRead) % states.length, progress = now % msPerRead / msPerRead;
  const from = reads.slice(0, turn).flat().length, to = from + reads[turn].length;
  const before = states[turn - 1] ?? {messages: [], buffer: []}, after = states[turn];
  const top = streamTop + (bufferTop - streamTop) * Math.min(1, 4 * progress);

  const arriving = [drawBytes(from - before.buffer.length, from, bufferTop, 'blue'), drawBytes(from, to, top, 'blue'), drawMessages(before)];
  const decoded = [drawBytes(to - after.buffer.length, to, bufferTop, 'blue'), drawMessages(after)];
  return [
    text(7, 112, 'buffer', 'start'), text(353, 112, `read ${turn + 1} of ${reads.length}`, 'end blue'),
    box(4, bufferTop - 5, 351, 38, 'hollow grid'), drawBytes(from, to, streamTop, 'blue bold'),
    progress < 0.5 ? arriving : decoded,
  ];
}

function outcomeOf({messages, buffer, rejectedLength}) {
  const found = `In the end, the server has found ${listOf(messages)}`;
  if (rejectedLength) return `${found}. It mistakes other bytes for a length of ${rejectedLength.toLocaleString('en-US')} and gives up.`;
  if (listOf(messages) === listOf(sent)) return `${found}, which is what the register sent.`;
  return `${found}, but the register sent ${listOf(sent)}.${buffer.length ? ` ${buffer.length} bytes are stuck in the buffer.` : ''}`;
}

function draw() {
  const cuts = settings.cuts.map(Number), reads = readsOf(stream, cuts), states = serve(settings.server, reads);
  return {
    shapes: [drawFrames(), drawBytes(0, stream.length, streamTop, 'gray'), drawCuts(cuts), drawServer(reads, states)],
    summary: outcomeOf(states.at(-1)),
  };
}

const panel = new Panel({
  title: 'A stream of bytes, cut into reads', height: 212, settings, draw,
  controls: [
    choices('radio', 'server', 'The server', Object.keys(servers)),
    choices('checkbox', 'cuts', 'A read ends after byte', stream.slice(1).map((_, i) => i + 1)),
  ],
});
panel.addClock({speed: 1, skip: {label: 'Next read', ms: msPerRead}, advance: ms => { now += ms; }});
panel.onTap((x, y) => {
  const cut = Math.round((x - edgeOf(0)) / byteWidth);
  if (y < 100) panel.form.querySelector(`[name=cuts][value="${cut}"]`)?.click();
});
