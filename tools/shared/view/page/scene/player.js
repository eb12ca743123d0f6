// Plays a run in a scene: one button advances to the next caption, and a slider moves through single events.

const mostBeats = 40;  // longest animation; we skip the start of longer stretches
const phoneHeight = 700;  // pixels between the book's header and the bottom of a phone

class Player {
  // Calls `rested` whenever the reader navigates to another event.
  constructor(run, into, rested = () => {}) {
    cite(run.violation);
    const timeline = new Timeline(run);
    Object.assign(this, {run, rested, timeline, scene: new Scene(run.nodes, run.groups, timeline.illustration), hiddenFields: constantFields(run)});
    this.stops = this.timeline.stops;
    this.facts = element('p', {class: 'key quiet'});
    this.caption = element('p', {class: 'words', 'aria-live': 'polite', 'aria-atomic': 'true'});
    this.button = element('button', {class: 'primary', onclick: () => this.next()});
    this.slider = element('input', {type: 'range', min: this.stops[0].last, max: this.stops.at(-1).last, 'aria-label': 'Event',
      oninput: () => this.seek(Number(this.slider.value))});
    this.box = into.appendChild(element('section', {id: 'player', 'aria-label': 'Animation'}, this.scene.box, this.facts, this.caption,
      element('div', {class: 'controls'}, element('button', {onclick: () => this.back()}, 'Back'), this.slider, this.button)));
    this.goal = this.stops[0];
    this.fit();
    onNewWidth(this.box, () => this.fit());
  }

  // The event that the reader is looking at.
  get event() {
    return Math.max(0, this.beat === this.goal.beat && this.goal.focus >= 0 ? this.goal.focus : this.shown);
  }

  // Reserves enough height for the last few stops, so that the controls don't jump around. The network of
  // an embedded tour then gives up some of its height if the page wouldn't fit on a phone.
  fit() {
    this.scene.releaseHeights();
    this.caption.style.minHeight = this.facts.style.minHeight = '';
    for (const stop of this.stops.slice(-8)) {
      this.showCaption(stop);
      this.showEvent(stop.last);
    }
    if (this.timeline.illustration) this.timeline.linkChanges.forEach(i => this.showEvent(i));  // a half-made partition has a longer label
    const {box, height} = this.scene.network, room = phoneHeight - (document.body.offsetHeight - box.offsetHeight);
    if (document.body.matches('.embedded')) box.style.height = clamp(room, Math.min(height, Math.max(190, height - 60)), height + 20) + 'px';
    this.moveTo(this.goal, 0);
  }

  next() {
    if (this.isPlaying) return animate(0, () => this.draw(this.beat, false));
    this.go(this.stops.find(({beat}) => beat > this.beat) ?? this.stops[0], true);
  }

  back() {
    this.go(this.stops.findLast(({beat}) => beat < this.beat) ?? this.stops[0]);
  }

  goalAt(i) {
    return this.stops.find(({focus}) => focus === i) ?? {focus: i, last: i, beat: this.timeline.beats[i]};
  }

  seek(i) {
    this.go(this.stops.find(({last}) => last === i) ?? {focus: i, last: i, beat: this.timeline.beats[i]});
  }

  go(goal, isAnimated = false) {
    this.moveTo(goal, isAnimated && !this.scene.box.hidden ? clamp(goal.beat - this.beat, 0, mostBeats) : 0);
    this.rested();
  }

  // Plays the last `beats` before the goal, faster if there are many. Nobody can read and watch at once, so the
  // caption appears when the motion has ended, and stays until the reader moves on.
  moveTo(goal, beats) {
    Object.assign(this, {goal, shown: null});
    this.caption.textContent = beats === mostBeats ? 'Skipping ahead…' : '';
    animate(Math.min(1.3 * beats, 4 + beats / 4), progress => {
      if (progress === 1) this.showCaption(goal);
      this.draw(goal.beat - beats * (1 - progress), progress < 1);
    });
  }

  showCaption(goal) {
    const {run} = this, step = run.tour.indexOf(goal.caption) + 1, kind = witnessKind(run, goal.focus);
    this.caption.replaceChildren(step ? shape(['step'], goal.focus < 0 ? 'End' : `${step} of ${run.tour.length}`) : '',
      kind && shape(['step', kind === 'Violation' && 'violation'], kind),
      ' ', withTags(goal.caption ?? `Event ${goal.focus + 1}: ${this.sentenceOf(goal.focus)}.${this.causeOf(goal.focus)}`));
    keepHeight(this.caption);
  }

  sentenceOf(i) {
    return i < 0 ? 'the start' : clipped(briefSentence(this.run.words[i], this.run.labels[i]), 200);
  }

  // A witness that is the effect of a handler can't be understood without the event that ran the handler.
  causeOf(i) {
    const {run} = this, cause = run.cause[i];
    if (!run.witnesses.includes(i) || cause < 0 || run.lane[cause] !== run.lane[i]) return '';
    return ` The cause is event ${cause + 1}: ${clipped(withNames(run.words[cause]).replace(/{.*}/, () => ' ' + briefJson(partOf(run.lines[cause], 'content'))), 200)}.`;
  }

  draw(beat, isPlaying) {
    const {timeline, goal, stops} = this, i = lastAtMost(timeline.beats, beat);
    Object.assign(this, {beat, isPlaying});
    if (i !== this.shown) this.showEvent(this.shown = i);
    if (!this.scene.box.hidden) this.scene.network.draw(timeline.networkAt(beat, i >= goal.focus ? goal.focus : -1), isPlaying);
    const onward = goal === stops.at(-2) && stops.at(-1).focus < 0 ? 'Finish' : 'Next';
    const text = isPlaying ? 'Pause' : beat >= stops.at(-1).beat ? 'Start over' : beat === goal.beat && goal !== stops[0] ? onward : 'Play';
    if (this.button.textContent !== text) this.button.textContent = text;
  }

  showEvent(i) {
    const {run, timeline} = this, cuts = timeline.cutsAt(i), label = cutLabel(run, cuts, tagOf);
    const since = this.stops.findLast(({last}) => last < i)?.last ?? i;
    if (!this.scene.box.hidden) {
      this.scene.show(timeline.subjectsAt(i, since), {hiddenFields: this.hiddenFields, board: timeline.boardAt(i, since), legend: timeline.rings.legend});
    }
    this.facts.replaceChildren('time: ' + spanText(run.at[i] ?? 0), cuts.length ? shape(['fault'], (label.includes('|') ? ' · partition: ' : ' · cut links: ') + label) : '');
    keepHeight(this.facts);
    Object.assign(this.slider, {value: i, ariaValueText: this.sentenceOf(i)});
  }
}

// The fields that a tour leaves out, because they have the same value on every node throughout.
function constantFields(run) {
  const fields = run.tour.length ? run.states.flat().flatMap(i => fieldsOf(partOf(run.lines[i], 'state'))) : [];
  return [...new Map(fields)].filter(([name, value]) => fields.every(([other, each]) => other !== name || stateText(each) === stateText(value)))
    .map(([name]) => name);
}

// Shows just the player, for embedding in a lesson's iframe, whose height book.js adjusts.
function embedPlayer(run) {
  document.title = run.title;
  document.body.className = 'watching embedded';
  const link = element('a', {href: location.pathname + '#event/1', target: '_top', 'aria-label': 'Space-time diagram'}, 'Diagram');
  document.getElementById('head').append(element('h1', {}, run.title), link);
  const player = new Player(run, document.getElementById('stage'), () => { link.hash = 'event/' + (Math.max(player.goal.focus, player.event) + 1); });
  const report = () => parent.postMessage({height: document.body.offsetHeight}, '*');
  new ResizeObserver(report).observe(document.body);
  addEventListener('message', ({data}) => data === 'height' && report());
  return {player};
}
