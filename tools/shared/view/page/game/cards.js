// Renders a game position in the scene, and below it a button for each possible move.

function viewIn(game, {hosts}, index) {
  const {view} = game.table.hosts[hosts[index]];
  return view ? parseJson(view) : null;
}

function visibleMoves(game, position) {
  return game.moves(position).filter(move => !game.isForbidden(move.name) && !(move.packet && game.isHidden(move.packet)));
}

// Returns the ids of the nodes that the player of a live game has isolated, and those that she has paused.
function faultsAfter(game, turns) {
  const names = turns.map(({move}) => move.plain.name);
  const between = (on, off) => game.ids.filter(id => names.lastIndexOf(`${on}.${id}`) > names.lastIndexOf(`${off}.${id}`));
  return {isolated: between('isolate', 'reconnect'), paused: between('pause', 'resume')};
}

// Builds the argument for Scene.show(). `before` is the previous position, and `log` the game's GameLog.
function subjectsIn(game, log, position, before, {isolated, paused}) {
  return game.ids.map((id, index) => {
    const [host, old] = [position, before].map(({hosts}) => game.table.hosts[hosts[index]]);
    const [, role, color] = host.role ?? [], told = host.told.slice(-mostBoxes);
    const subject = {id, role, color, view: viewIn(game, position, index), before: viewIn(game, before, index), isWhole: true,
      fault: !host.is_up ? 'down' : paused.includes(id) ? 'paused' : isolated.includes(id) ? 'isolated' : '',
      outputs: told.map(text => shortLabel(text, told)), newOutputs: host.told.length - old.told.length};
    return illustrated(log, subject, ...log.ends);
  });
}

// Builds the notes for Network.draw(), which put the inputs and outputs of these turns into the topic's plain words.
function notesOf(game, turns) {
  return game.ids.map((id, node) => {
    const entries = turns.flatMap(turn => turn.entries).filter(entry => entry.node === id && ['input', 'emit'].includes(entry.kind));
    return {node, lines: entries.map(({name, content}) => plainWords(name + ' ' + (content || '{}'))).filter(Boolean).slice(-1)};
  });
}

// Returns a node's buttons: the `actions` for its faults and inputs, and the `steps` for its timers and messages, which
// a running game takes by itself. Each is made by `button(move, content, name)`, where `name` is for screen readers and
// must contain the visible text.
function buttonsOf(game, position, index, {isolated, paused, isLive, isRunning}, button) {
  const id = game.ids[index], moves = visibleMoves(game, position);
  const of = (...verbs) => moves.filter(move => move.index === index && verbs.includes(move.verb));
  const named = (move, content, name = textIn(content)) => button(move, content, nodeName(id) + ': ' + name);
  const described = move => {
    const exact = move.verb + ' ' + shortLabel(move.text, of('input', 'fire').map(({text}) => text));
    return named(move, isLive && move.verb === 'input' ? plainWords(move.text) ?? exact : withPlainWords(move.text, exact));
  };

  const switches = [isolated.includes(id) ? 'reconnect' : 'isolate', !game.hasCrashes && (paused.includes(id) ? 'resume' : 'pause')];
  const faults = [...moves.filter(({name}) => switches.some(verb => name === `${verb}.${id}`)), ...of('crash', 'restart')];
  return {actions: [...faults.map(move => named(move, move.verb)), ...of('input').map(described)],
    steps: isRunning ? [] : [...of('fire').map(described), ...inboxOf(game, of('deliver', 'duplicate', 'lose'), named)]};
}

// Puts the plain words for `label`, if there are any, above its exact description.
function withPlainWords(label, exact) {
  const words = plainWords(label);
  return words ? shape([], words, ' ', element('small', {}, exact)) : exact;
}

const textIn = content => content.textContent ?? content;
const packetText = text => plainWords(text) ?? gistOf(text, 36);

// Builds the packets for Network.draw() at `progress` (0 to 1) through the last move's animation,
// in which the delivered message arrives before new ones leave. Messages queue up along their link,
// and `actionOf(packet)` returns the click handler.
function packetsIn(game, position, before, lastMove, progress, actionOf) {
  const messageOf = packet => game.table.messages[packet.message];
  const shareIn = ({flight}, packet) => {
    const line = flight.filter(other => ['from', 'to'].every(end => messageOf(other)[end] === messageOf(packet)[end]) && !game.isHidden(other));
    return line.includes(packet) ? 0.7 * (1 - line.indexOf(packet) / line.length) : null;
  };
  return (progress < 0.4 ? before : position).flight.filter(packet => !game.isHidden(packet)).map((packet, key) => {
    const {from, to, text} = messageOf(packet), [old, now] = [shareIn(before, packet) ?? 0, shareIn(position, packet)];
    const isLost = now === null && lastMove.verb === 'lose';
    const share = isLost ? old : now === null ? old + (1 - old) * progress / 0.4 : old + (now - old) * Math.max(0, progress - 0.4) / 0.6;
    return {key, from: game.ids.indexOf(from), to, share, text: packetText(text), look: isLost ? 'lost' : packet.copyOf && 'copy',
      onclick: actionOf(packet)};
  });
}

// Returns a box for each distinct message in flight to a node.
function inboxOf(game, moves, button) {
  const messages = [...new Set(moves.map(({packet}) => game.table.messages[packet.message]))];
  return messages.map(message => {
    const own = moves.filter(({packet}) => game.table.messages[packet.message] === message);
    const copies = new Set(own.map(({packet}) => packet)).size;
    const rivals = messages.filter(({from}) => from === message.from).map(({text}) => text);
    const words = `from ${tagOf(message.from)}: ${shortLabel(message.text, rivals)}${copies > 1 ? ' × ' + copies : ''}`;
    const description = withPlainWords(message.text, words);
    const first = (verb, text) => own.filter(move => move.verb === verb).slice(0, 1).map(move => button(move, text, `${verb === 'lose' ? text : verb} the message ${textIn(description)}`));
    const {name, content} = splitLabel(message.text);
    return element('div', {class: 'packet'},
      first('deliver', description)[0] ?? element('button', {disabled: true, title: 'the node is down'}, words),
      ...first('duplicate', 'duplicate'), ...first('lose', 'drop'),
      name === message.text ? '' : element('details', {},
        element('summary', {'aria-label': 'fields of the message ' + words}, 'fields'), jsonBlock(content ?? {text: message.text})));
  });
}

// Describes a turn's events and state changes in a few sentences.
function storyOf(game, {move, entries, position}, before) {
  const shown = entries.filter(entry => entry.kind !== 'durable' && !('message' in entry && game.isHidden(entry)));
  const events = shown.map(({words, label}) => briefSentence(words, label));
  if (!move.row) return events.join('. ') + '.';
  const [now, old] = [position, before].map(each => {
    const view = viewIn(game, each, move.index);
    const drawn = drawFields([{id: game.ids[move.index], view}], game.ids);
    return [...undrawnFields(view, drawn).map(([name, value]) => `${name} is now ${briefJson(value)}`),
      ...drawn.map(({title, rows}) => `${title} is now: ${rows[0].words}`)];
  });
  return [...events, ...now.filter(text => !old.includes(text))].join('. ') + '.';
}
