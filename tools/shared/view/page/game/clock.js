// Lets a live game run by itself. The server plays a few dozen moves ahead (tools/student/play/live.h), and we reveal the
// moves of that *plan* as their time comes. When the player interferes, we discard the rest and ask for a new plan.

const mostLiveMoves = 20000;  // a request lists all moves, and the server accepts a megabyte
const planMs = 10000;
const fewestPlannedMoves = 30;

// No single speed suits both a message of 20 ms and a timeout of seconds. These are the real durations at normal speed.
const newsFlightMs = 1400, routineFlightMs = 450, silenceMs = 500;
const hoverSlowdown = 8;  // so that a message under the pointer can be clicked

class GameClock {
  constructor(page) {
    Object.assign(this, {page, now: 0, isRunning: false});  // `now` is in the game's milliseconds
    this.button = element('button', {class: 'primary', onclick: () => this.isRunning ? this.stop() : this.run(page.names)});
    this.stepButton = element('button', {title: 'Stop when the next message has been sent or has arrived', onclick: () => this.step()}, 'Step');
    this.healButton = element('button', {onclick: () => page.play(...page.faults.isolated.map(id => 'reconnect.' + id))}, 'Heal the network');
    this.slider = element('input', {type: 'range', min: -2, max: 4, value: 0, 'aria-label': 'Speed', oninput: () => this.showControls()});
    this.reading = element('span', {class: 'quiet reading'});
    this.box = element('div', {class: 'controls'}, this.button, this.stepButton, this.healButton, this.slider, this.reading);
  }

  get speed() {
    return 2 ** Number(this.slider.value);
  }

  showControls() {
    const text = this.isRunning ? 'Stop' : 'Run';
    if (this.button.textContent !== text) this.button.textContent = text;
    this.button.disabled = this.stepButton.disabled = Boolean(this.page.verdict);
    this.healButton.disabled = this.button.disabled || !this.page.faults?.isolated.length;
    this.slider.ariaValueText = this.speed === 1 ? 'normal speed' : (this.speed < 1 ? '1/' + 1 / this.speed : this.speed + '×') + ' speed';
    this.reading.textContent = `${this.slider.ariaValueText} · ${(this.now / 1000).toFixed(2)} s`;
  }

  // Adds the time to a move's name, unless no time has passed since the last move.
  timed(name) {
    return this.isRunning || this.now > this.page.game.table.now_ms ? Math.floor(this.now) + ':' + name : name;
  }

  // Continues the game after the named moves.
  async run(names) {
    this.halt();
    this.isRunning = true;
    this.page.prepareToRun(names);
    if (!await this.planAfter(names)) return;
    let last = performance.now();
    const frame = () => {
      const elapsed = performance.now() - last;
      last += elapsed;
      nextFrame = requestAnimationFrame(frame);
      this.advance(Math.min(elapsed, 100) * this.rate());  // a hidden tab gets no frames, and shouldn't catch up
    };
    frame();
  }

  halt() {
    cancelAnimationFrame(nextFrame);
    Object.assign(this, {isRunning: false, request: null});
  }

  // Hands the game back to the player.
  async stop(reason) {
    await this.page.go(this.page.names, this.now);
    if (reason) this.page.say(reason);
  }

  // Plays up to the next instant at which a message leaves or arrives, and stops there.
  async step() {
    const {names} = this.page;
    this.halt();
    if (!await this.planAfter(names)) return;
    const {turns, end} = this.plan;
    const time = turns.slice(names.length).find(({move, sent}) => move.packet || sent.length)?.time ?? end;
    await this.page.go(turns.filter(turn => turn.time <= time).map(({move}) => move.name), time);
  }

  // Returns false if there is no plan, or if the player has made it obsolete in the meantime.
  async planAfter(names) {
    const request = this.request = this.page.server.ask([...names, 'run.' + Math.ceil(this.now + planMs)]);
    const {game, turns, problem} = await request;
    if (request !== this.request) return false;
    this.request = null;
    if (problem) return this.stop(problem).then(() => false);
    const {times, now_ms: end, verdict} = game.table;
    this.plan = {game, turns, times, end, verdict};
    return true;
  }

  // Returns the game's milliseconds per real one: slow for messages that say something new, and fast when there are none.
  rate() {
    const {page: {position: {flight}, turns: {length: count}, scene: {box}}, plan: {game, turns, end}} = this;
    const inFlight = game.table.latency_ms / (flight.every(({isRoutine}) => isRoutine) ? routineFlightMs : newsFlightMs);
    if (box.querySelector('.clickable:active')) return 0;
    if (flight.length) return this.speed * inFlight / (box.querySelector('.clickable:hover') ? hoverSlowdown : 1);

    const silenceBegan = turns.findLast(({move}, k) => k < count && move.packet)?.time ?? 0;
    const silenceEnds = turns.slice(count).find(({sent}) => sent.length)?.time ?? end;
    return this.speed * clamp((silenceEnds - silenceBegan) / silenceMs, inFlight, 1);
  }

  advance(elapsed) {
    const {page, plan: {game, turns, times, end, verdict}} = this, isLast = verdict || turns.length >= mostLiveMoves;
    const shown = lastAtMost(times, this.now) + 1;
    const nextSend = turns.slice(shown).find(({sent}) => sent.length)?.time ?? end;  // the rate may change there
    this.now = Math.min(this.now + elapsed, nextSend, end);

    const count = lastAtMost(times, this.now) + 1;
    if (page.turns.at(-1) !== turns[count - 1] || page.game !== game) {
      page.setTurns(game, turns.slice(0, count));
      page.showCards();
    }
    page.scene.network.draw({...page.surroundings(), packets: this.packets(), notes: this.notes()}, true);
    this.showControls();

    if (isLast && count === turns.length) return this.stop(!verdict && `A game runs by itself for ${mostLiveMoves} moves. Continue by hand, or start again.`);
    const isRunningOut = turns.length - count < fewestPlannedMoves && end - this.now < planMs / 2;
    if (!isLast && !this.request && isRunningOut) return this.planAfter(turns.map(({move}) => move.name));
  }

  // The turns of the last few milliseconds, whose traces are still on the screen.
  recentTurns() {
    const {turns, game: {table}} = this.page;
    return turns.slice(turns.findLastIndex(({time}) => time <= this.now - table.latency_ms) + 1);
  }

  notes() {
    return notesOf(this.page.game, this.recentTurns());
  }

  // A message on a cut link gets only halfway, and one that the player has dropped leaves a cross.
  packets() {
    const {page, page: {game, position, faults: {isolated}}} = this, {messages, latency_ms: latency} = game.table;
    const dart = (packet, time) => {
      const {from, to, text} = messages[packet.message], sentAt = packet.sentAt ?? 0;
      return {key: packet.message + ' ' + sentAt, from: game.ids.indexOf(from), to, share: (time - sentAt) / latency, text: packet.text ?? packetText(text)};
    };
    const dropped = this.recentTurns().filter(({move}) => move.verb === 'lose').map(({move, time}) => dart(move.packet, time))
      .filter(({share}) => share < 1).map(each => ({...each, look: 'lost', text: 'dropped: ' + each.text}));

    return [...dropped, ...position.flight.map(packet => {
      const each = dart(packet, this.now);
      const isLost = each.share > 0.5 && each.from !== each.to && [each.from, each.to].some(index => isolated.includes(game.ids[index]));
      return isLost ? {...each, share: 0.5, look: 'lost', text: ''} : {...each, onclick: () => page.drop(packet)};
    })];
  }
}
