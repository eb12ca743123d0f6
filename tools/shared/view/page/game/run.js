// Converts a game's turns to a Run that a Pane can draw, with time measured in moves.

function runOfGame(game, turns) {
  const {table, prelude, ids: nodes} = game;
  const all = [...prelude, ...turns];
  const data = {words: [], labels: [], clocks: [], outages: [], roles: [], internal: [], marks: {effects: [], tour: []}};
  const lines = [];
  const clocks = nodes.map(() => nodes.map(() => 0));
  const sends = new Map();  // packet -> number of the send event
  const original = packet => packet.copyOf ? original(packet.copyOf) : packet;
  const used = new Set(all.filter(({move}) => move.verb !== 'lose').map(({move}) => move.packet));

  // Appends an event and returns its number.
  const write = ({words, label, content, message, ...fields}, more, state, heard = []) => {
    const lane = nodes.indexOf(fields.node);
    const isKnown = lane >= 0 && !['lose', 'duplicate'].includes(fields.kind);
    if (isKnown) clocks[lane] = clocks[lane].map((count, other) => Math.max(count + (other === lane), heard[other] ?? 0));
    data.clocks.push(isKnown ? clocks[lane] : nodes.map(() => 0));
    data.words.push(words);
    data.labels.push(label);
    return lines.push(JSON.stringify({...fields, ...more}).slice(0, -1) +
      (content ? ',"content":' + content : '') + (state ? ',"state":' + state : '') + '}');
  };
  // If `fields` changed, closes the node's open span and starts a new one (unless `fields` is
  // null).
  const change = (spans, node, fields, number) => {
    const last = spans.findLast(span => span[0] === node && span.at(-1) === Infinity);
    if (String(last?.slice(1, -2)) === String(fields ?? undefined)) return;
    if (last) last[last.length - 1] = number;
    if (fields) spans.push([node, ...fields, number, Infinity]);
  };

  all.forEach(({move, entries: [first, ...effects], sent, position}, k) => {
    const at = Math.max(k - nodes.length + 1, 0);
    const host = move.row && table.hosts[position.hosts[move.index]];
    const id = move.packet && sends.get(original(move.packet));
    if (move.packet && !id) return;  // hidden message
    let last = write(first, {at, id}, host?.view, data.clocks[id - 1]);
    const cause = last;
    const packets = [...sent];
    for (const entry of effects) {
      const packet = 'message' in entry && packets.shift();
      if (packet && game.isHidden(packet) && !used.has(packet)) continue;
      last = write(entry, {at, cause, id: packet ? lines.length + 1 : 0});
      if (packet) sends.set(packet, last);
    }
    if (!host) return;
    change(data.roles, nodes[move.index], host.role, host.is_up ? cause : last);
    change(data.outages, nodes[move.index], host.is_up ? null : [true], host.is_up ? cause : last);
  });
  const head = JSON.stringify({world: 'game', nodes, witnesses: [], end: Math.max(all.length - nodes.length, 0) + 1});
  const run = new Run({...data, exports: {jsonl: {text: [head, ...lines, '', ''].join('\n')}, history: {text: ''}}});
  return Object.assign(run, {firstMove: prelude.length - nodes.length + 1});
}
