// Parses a run in the format of tools/shared/view/run_data.h. Events are indexed from 0 here, but
// displayed from 1.

async function unpacked(text) {
  const {body} = await fetch('data:;base64,' + text);
  return new Response(body.pipeThrough(new DecompressionStream('deflate'))).json();
}

class Run {
  constructor({exports, words, labels, clocks, outages, roles, timers = [], internal, marks, events: trace = exports.jsonl.text, simplifications = []}) {
    const [head, ...lines] = trace.split('\n').slice(0, -2);  // drop the trailer
    const events = lines.map(line => JSON.parse(line));
    const column = (name, none) => events.map(event => event[name] ?? none);
    Object.assign(this, {title: '', world: '', violation: '', replay: '', clients: [], groups: []}, JSON.parse(head), {
      exports, simplifications, words, labels, clocks, lines, count: events.length, kind: column('kind'), at: column('at'),
      node: column('node', 0), peer: column('peer', 0), id: column('id', 0), name: column('name', ''),
      printed: column('printed', ''),
      content: column('content'), text: column('text', ''), cause: column('cause', 0).map(number => number - 1),
    });
    if (marks.tour.length) nameNodes(this.nodes.map(id => [id]));
    if (nouns.size) this.words = words.map(withNames);
    this.seed = partOf(head, 'seed')?.text ?? 0;  // as text, since 64 bits exceed a Number's precision
    this.witnesses = this.witnesses.map(number => number - 1).filter(i => i >= 0 && i < this.count);
    // Node lanes come first, followed by client lanes.
    this.lanes = this.nodes.map(id => ({id, isClient: false, name: nodeName(id)}))
      .concat(this.clients.map(id => ({id, isClient: true, name: 'client ' + id})));
    this.laneOf = new Map(this.nodes.map((id, lane) => [id, lane]));
    this.lane = this.node.map((id, i) =>
      this.lanes.findIndex(lane => lane.id === id && lane.isClient === this.isOfClient(i)));
    this.outages = outages.map(([node, isDown, from, to]) => ({lane: this.laneOf.get(node), isDown, from: from - 1, to: to - 1}));
    this.roles = roles.map(([node, role, text, color, from, to]) =>
      ({lane: this.laneOf.get(node), role, text, color, from: from - 1, to: to - 1}));
    this.timers = timers.map(([node, name, set, lasts, delay]) => ({lane: this.laneOf.get(node), name, set, end: set + lasts, due: set + delay}));
    this.roleChanges = new Set(this.roles.map(({from}) => from));
    this.internal = new Set(internal.map(number => number - 1));
    this.lamport = lamportTimes(this);
    this.joinMessages();
    this.joinOperations();
    this.joinMarks(marks);
    this.tour = marks.tour;  // one caption per witness; empty unless this is a tour
    this.joinTimers();
    this.joinWrites();
    // For each node, the events that report a state.
    this.states = this.nodes.map(() => []);
    events.forEach(({state}, i) => { if (state !== undefined && this.isOfNode(i)) this.states[this.lane[i]].push(i); });
  }

  // Games measure time in moves.
  get isGame() {
    return this.world === 'game';
  }

  isOfClient(i) {
    return this.kind[i] === 'call' || this.kind[i] === 'result';
  }

  // Whether the event belongs to one of the trace's nodes.
  isOfNode(i) {
    return this.lane[i] >= 0 && !this.isOfClient(i);
  }

  // Groups the send, deliveries and losses of each message.
  joinMessages() {
    this.messages = [];
    this.messageOf = new Array(this.count).fill(null);
    const byId = new Map();
    for (let i = 0; i < this.count; ++i) {
      const kind = this.kind[i];
      if (!this.id[i] || this.isOfClient(i)) continue;
      let message = byId.get(this.id[i]);
      if (kind === 'send') {
        message = {send: i, name: this.name[i], arrivals: [], losses: [], twin: -1};
        byId.set(this.id[i], message);
        this.messages.push(message);
      } else if (!message) {
        continue;  // the message was sent before the trace begins
      } else if (kind === 'deliver' || kind === 'undecodable') {
        message.arrivals.push(i);
      } else if (kind === 'lose') {
        message.losses.push(i);
        this.name[i] = message.name;
      } else if (kind === 'duplicate') {
        message.twin = i;
        this.name[i] = message.name;
      }
      this.messageOf[i] = message;
    }
  }

  // Pairs each client call with its result, if any, and links calls to inputs and outputs to
  // results.
  joinOperations() {
    this.operationOf = new Array(this.count).fill(null);
    this.operations = this.exports.history.text.split('\n').slice(1, -2).map(line => {
      const {outcome, events: [call, result = 0]} = JSON.parse(line);
      const operation = {call: call - 1, result: result - 1, outcome: result ? outcome : 'open'};
      for (const i of [call, result]) if (i) this.operationOf[i - 1] = operation;
      return operation;
    });
    this.links = this.cause.map((from, to) => ({from, to}))
      .filter(({from, to}) => from >= 0 && from < to && this.isOfClient(from) !== this.isOfClient(to));
  }

  // Attaches the checker's linearization points and flags the operation that can't be linearized.
  joinMarks(marks) {
    this.effects = [];
    const places = new Map();  // for each event, how many operations take effect after it
    marks.effects.forEach(([call, after, then], k) => {
      const operation = this.operationOf[call - 1];
      if (!operation || after < 1 || after > this.count) return;
      const place = (places.get(after) || 0) + 1;
      places.set(after, place);
      this.effects.push(operation.effect = {operation, after: after - 1, place, then, number: k + 1});
    });
    for (const effect of this.effects) effect.of = places.get(effect.after + 1) + 1;
    const unexplained = this.operationOf[marks.unexplained - 1];
    if (unexplained) unexplained.why = marks.why;
  }

  // For each timer that fires or is canceled, finds the latest event that set an equal timer.
  joinTimers() {
    const last = new Map();
    this.setAt = this.kind.map((kind, i) => {
      const key = this.node[i] + ' ' + this.name[i] + JSON.stringify(this.content[i]);
      if (kind === 'set_timer') last.set(key, i);
      return kind === 'fire' || kind === 'cancel_timer' ? last.get(key) ?? -1 : -1;
    });
  }

  // Pairs each write, in FIFO order, with the event that made it durable or the crash that settled
  // it.
  joinWrites() {
    this.writes = [];
    this.writeOf = new Array(this.count).fill(null);
    const underWay = this.nodes.map(() => []);
    for (let i = 0; i < this.count; ++i) {
      const queue = underWay[this.lane[i]];
      if (!queue) continue;
      if (this.kind[i] === 'persist') {
        const write = {lane: this.lane[i], from: i, to: -1, end: 'in flight'};
        this.writes.push(write);
        queue.push(write);
        this.writeOf[i] = write;
      } else if (this.kind[i] === 'durable' && queue.length) {
        this.writeOf[i] = Object.assign(queue.shift(), {to: i, end: 'durable'});
      } else if (this.kind[i] === 'crash') {
        const kept = parseInt(this.text[i]) || 0;
        queue.splice(0).forEach((write, place) => Object.assign(
          write, {to: i, end: place < kept ? 'durable' : 'lost'}));
      }
    }
  }

  // Returns a node's state as of event i, the previous state (either can be null), and the event
  // that reported the former.
  statesAt(lane, i) {
    const states = this.states[lane];
    const place = lastAtMost(states, i);
    const [before, now] = [place - 1, place].map(k => k < 0 ? null : partOf(this.lines[states[k]], 'state'));
    return {now, before, since: place < 0 ? -1 : states[place]};
  }
}

// Returns the index of the last element that is at most `limit`, or -1.
function lastAtMost(sorted, limit) {
  let low = 0, high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] <= limit) low = middle + 1; else high = middle;
  }
  return low - 1;
}
