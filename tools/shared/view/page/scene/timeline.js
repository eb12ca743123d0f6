// What a scene shows at each moment of a run.
//
// Real delays range from microseconds to hours, so the timeline counts *beats* instead. A message takes at least one
// beat to arrive, and events keep their order.

const faultKinds = ['crash', 'restart', 'cut', 'heal', 'pause', 'resume', 'clock', 'disk', 'fail'];
const noteVerbs = {fire: 'timer', input: 'input', emit: 'output', persist: 'writes'};

class Timeline {
  constructor(run) {
    this.run = run;
    this.gists = {};
    const events = [...run.kind.keys()];
    this.illustration = run.tour.length && topic().card ? topic() : undefined;
    this.outsiders = Object.keys(this.illustration?.outsiders ?? {});
    this.farEnds = events.map(i => this.farEndOf(i));
    this.rings = new Rings(relevantTimers(run));
    this.linkChanges = events.filter(i => ['cut', 'heal'].includes(run.kind[i]));
    // Cards omit the outputs that a drawing already shows. A large cluster has room only for those that a violation cites.
    const areDrawn = this.illustration || Object.values(part.fields).some(({as}) => as === 'log');
    const outputs = areDrawn ? [] : events.filter(i => run.kind[i] === 'emit' && (run.nodes.length <= 4 || isCited(run.words[i])));
    this.outputs = run.nodes.map((id, lane) => outputs.filter(i => run.lane[i] === lane));
    this.showsWrites = isAboutDisks(run);
    this.stops = stopsOf(run);
    this.countBeats();
    this.flights = run.messages.flatMap(message => this.flightsOf(message));
    for (const i of events.filter(k => this.farEnds[k] >= 0)) {
      const isOutput = run.kind[i] === 'emit', ends = [this.farEnds[i], run.lane[i]];
      const [from, to] = isOutput ? ends.reverse() : ends, lands = this.beats[i] + (isOutput ? 1 : 0);
      this.flights.push({send: i, end: i, from, to, leaves: lands - 1, lands, vanishes: lands});
    }
    this.links = run.nodes.length > 5 && new Set(this.flights.map(({from, to}) => from + ',' + to));
  }

  // Returns the index of the other party if event i is half of a flight, and otherwise -1. That is the case for a delivery
  // whose send the tour omits, and for the inputs and outputs that an illustration draws as messages.
  farEndOf(i) {
    const {run} = this, indexOf = id => [...run.nodes, ...this.outsiders].indexOf(id);
    if (run.kind[i] === 'deliver' && !run.messageOf[i] && run.isOfNode(i)) return indexOf(run.peer[i]);
    if (!this.illustration?.peerOf || !['input', 'emit'].includes(run.kind[i])) return -1;
    const moment = new Moment(run, i, run.node[i]);
    return indexOf(this.illustration.peerOf(moment.eventAt(i), moment));
  }

  countBeats() {
    const {run} = this, stops = new Map(this.stops.map(stop => [stop.last, stop]));
    let beat = 0, outputLands = 0;
    this.beats = [];
    run.kind.forEach((kind, i) => {
      const message = run.messageOf[i];
      if (message?.arrivals.includes(i)) beat = Math.max(beat, this.beats[message.send] + 1);
      else if (kind === 'deliver') beat += 1;
      else if (kind === 'input' && this.farEnds[i] >= 0) beat = Math.max(beat, outputLands) + 1;
      else if (kind === 'fire' && run.witnesses.includes(i)) beat += 1.5;  // time to watch the ring run out
      else if (['fire', 'input', ...faultKinds].includes(kind) && run.kind[i - 1] !== kind) beat += 0.5;
      this.beats.push(beat += 0.001);
      if (kind === 'emit' && this.farEnds[i] >= 0) outputLands = beat + 1;
      if (stops.has(i)) stops.get(i).beat = beat += 0.51;  // lets the handler's messages get under way
    });
  }

  // Returns a flight per copy of the message. Lost copies stop halfway, where a cross lingers
  // briefly.
  flightsOf({send, arrivals, losses, twin}) {
    const {run, beats} = this, ends = [...arrivals, ...losses].sort((one, other) => one - other);
    const [from, to] = [run.lane[send], run.laneOf.get(run.peer[send])];
    return (from < 0 || to === undefined ? [] : twin < 0 ? [0] : [0, 1]).map(copy => {
      const end = ends[copy], isLost = losses.includes(end);
      const lands = Math.max(beats[end] ?? beats.at(-1) + 2, beats[send] + 0.5);
      return {send, end, copy, from, to, isLost, leaves: beats[send], lands, vanishes: lands + (isLost ? 0.8 : 0)};
    });
  }

  // The links that are cut after event i, as pairs of ids.
  cutsAt(i) {
    const {kind, node, peer, laneOf} = this.run;
    const latest = new Map(this.linkChanges.filter(k => k <= i).map(k => [node[k] + ' ' + peer[k], k]));
    return [...latest.values()].filter(k => kind[k] === 'cut').map(k => [node[k], peer[k]]).filter(pair => pair.every(id => laneOf.has(id)));
  }

  // Returns the nodes' states after event i, for comparison with their states after event `since`.
  subjectsAt(i, since) {
    const {run} = this, cuts = this.cutsAt(i);
    const nodes = run.nodes.map((id, lane) => {
      const outage = run.outages.find(each => each.lane === lane && each.from <= i && i < each.to);
      const isIsolated = cuts.length && cuts.filter(pair => pair.includes(id)).length === 2 * (run.nodes.length - 1);
      const outputs = this.outputs[lane].filter(k => k <= i);
      const {text: role, color} = roleAt(run, lane, i) ?? {};
      return {id, role, color, view: outage?.isDown ? null : run.statesAt(lane, i).now, before: run.statesAt(lane, since).now,
        fault: outage?.isDown ? 'down' : outage ? 'paused' : isIsolated ? 'isolated' : '',
        outputs: outputs.map(k => this.gist(k, run.nodes.length > 2 ? 40 : 72)), newOutputs: outputs.filter(k => k > since).length};
    });
    const everyone = [...nodes, ...this.outsiders.map(id => ({id}))];
    if (i < this.stops[0].last) return everyone.map(subject => ({...subject, hidesFields: Boolean(this.illustration)}));  // some have no state yet
    return everyone.map(subject => illustrated(run, subject, i, since));
  }

  boardAt(i, since) {
    return i >= this.stops[0].last && topicRows(this.run, 'board', i, since) || [];
  }

  // Time passes evenly between two events, but stands still until a stop has been reached. The timer in `focus` is drawn
  // just as it runs out, even if its handler sets it again.
  ringsAt(beat, i, focus) {
    const {run, beats, rings} = this, begin = this.stops.find(({last}) => last === i)?.beat ?? beats[i];
    const now = run.at[i] + ((run.at[i + 1] - run.at[i]) * clamp((beat - begin) / (beats[i + 1] - begin), 0, 1) || 0);
    return run.nodes.map((id, lane) => isDown(run, lane, i) ? undefined
      : rings.leftAt(lane, run.kind[focus] === 'fire' && run.lane[focus] === lane ? now - 1 : now) ?? rings.leftAt(lane, run.at[i]));
  }

  // Builds the argument for Network.draw(). `focus` is the event that the caption describes.
  networkAt(beat, focus) {
    const {run} = this, i = lastAtMost(this.beats, beat);
    const packets = this.flights.filter(({leaves, vanishes, end}) => leaves <= beat && (beat < vanishes || end === focus))
      .map(({send, end, copy, from, to, isLost, leaves, lands}) => {
        const isGone = isLost && (beat >= lands || end === focus), isFocus = focus === send || focus === end;
        const words = this.wordsOf(send, isFocus);
        return {key: send + ' ' + copy, from, to, isFocus, share: Math.min(1, (beat - leaves) / (lands - leaves)) * (isLost ? 0.5 : 1),
          look: isGone ? 'lost' : copy ? 'copy' : '', text: isGone ? 'lost: ' + (words ?? run.name[send]) : words ?? this.gist(send, isFocus ? 48 : 30)};
      });
    const notes = run.nodes.map((id, node) => ({node, lines: [], isFocus: run.kind[focus] !== 'lose' && node === this.laneOf(focus)}));
    for (let k = i; k > this.stops[0].last && beat - this.beats[k] < 1; --k) {
      const {lines} = notes[this.laneOf(k)] ?? {}, text = lines && lines.length < 2 && this.noteOf(k, false);
      if (text && !lines.includes(text)) lines.unshift(text);
    }
    const own = notes[this.laneOf(focus)] && this.noteOf(focus, true);
    if (own) notes[this.laneOf(focus)].lines = [own];
    return {packets, notes, links: this.links, rings: this.ringsAt(beat, i, focus), cuts: this.cutsAt(i).map(pair => pair.map(id => run.laneOf.get(id)))};
  }

  // Client events appear at the node that responded, or else at the node that was called.
  laneOf(i) {
    const {run} = this;
    return run.isOfClient(i) ? run.lane[run.cause[i]] ?? run.laneOf.get(run.peer[run.operationOf[i]?.call]) : run.lane[i];
  }

  // Summarizes event i's content. We cache the result, since every frame needs it and contents can
  // be large.
  gist(i, room) {
    return this.gists[[i, room]] ??= gistOf(this.labelOf(i), room);
  }

  labelOf(i) {
    return this.run.name[i] + ' ' + JSON.stringify(this.run.content[i] ?? {});
  }

  // The topic's plain words for event i, if any. Someone who is debugging needs the real fields of the event in focus.
  wordsOf(i, isFocus) {
    if (isFocus && !this.run.tour.length) return undefined;
    if (!(i in this.gists)) this.gists[i] = plainWords(this.labelOf(i), this.illustration?.tourWords);
    return this.gists[i];
  }

  noteOf(i, isFocus) {
    const {run} = this, kind = run.kind[i], room = isFocus ? 64 : 36;
    const words = ['fire', 'input', 'emit', isFocus && 'persist'].includes(kind) && this.wordsOf(i, isFocus);
    if (this.farEnds[i] >= 0) return '';
    if (words) return words;
    if (this.illustration && (kind === 'crash' || run.kind[i - 1] === 'restart')) return kind === 'crash' ? 'crashes' : 'restarts from its disk';
    if (this.illustration && !isFocus) return '';
    if (kind === 'result') return gistOf(`${actorOf(run, i)} gets ${run.labels[i].replace(': {', ' {')}`, room);
    if (kind === 'input' && run.isOfClient(run.cause[i])) return `${actorOf(run, run.cause[i])} calls ${this.gist(i, room)}`;
    if (kind === 'persist' && !isFocus) return this.showsWrites ? 'writes ' + run.name[i] : '';
    if (noteVerbs[kind]) return noteVerbs[kind] + ' ' + this.gist(i, room);
    if (run.messageOf[i] || ['deliver', 'cut', 'heal'].includes(kind)) return '';
    return isFocus || faultKinds.includes(kind) ? gistOf(run.labels[i].replace(/^CRASH/, 'crashes'), 64) : '';
  }
}

// Returns the points where playback pauses: the start, each tour caption (or each fault, new leader, witness and
// witness's cause in a trace), and the end. Each stop describes the event `focus` but extends to `last`, the handler's
// final effect.
function stopsOf(run) {
  const isFault = i => faultKinds.includes(run.kind[i]) && !(run.kind[i + 1] === run.kind[i] && run.at[i + 1] === run.at[i]);
  const notable = new Set([...run.witnesses.flatMap(i => [i, run.cause[i]]), ...run.roles.filter(({color}) => color === 'green').map(({from}) => from)]);
  const marks = run.tour.length ? run.witnesses : [...run.kind.keys()].filter(i => isFault(i) || notable.has(i) || i === run.count - 1);
  const stops = marks.map((focus, k) => {
    const isEffect = i => run.at[i] === run.at[focus] && run.cause[i] >= 0 && [focus, run.cause[focus]].includes(run.cause[i]);
    let last = focus;
    while (last + 1 !== marks[k + 1] && isEffect(last + 1)) ++last;
    return {focus, last, caption: run.tour[k]};
  });
  if (run.kind.includes('deliver', stops.at(-1).last + 1)) stops.push({focus: -1, last: run.count - 1, caption: run.tour.at(-1)});
  const introduced = Math.max(-1, ...run.states.map(([i]) => i).filter(i => run.kind[i] === 'note'));  // a tour's initial states
  const first = run.kind.findIndex((kind, i) => i === marks[0] || (i > introduced && !['note', 'start', 'set_timer', 'persist', 'durable'].includes(kind)));
  return [{focus: -1, last: first - 1, beat: 0, caption: 'Press Play to watch this run. It pauses whenever there is something to notice.'}, ...stops];
}

// A tour draws only its topic's timer, and those that lead to a caption.
function relevantTimers(run) {
  const fired = run.witnesses.flatMap(i => [i, run.cause[i]]).filter(i => run.kind[i] === 'fire').map(i => run.name[i]);
  return run.timers.filter(({name}) => !run.tour.length || name === topic().timer?.name || fired.includes(name));
}

// Writes matter if a tour talks about them, or if a node recovers from its disk.
function isAboutDisks(run) {
  return run.kind.includes('restart') || run.tour.some(words => /disk|durable|persist/.test(words));
}
