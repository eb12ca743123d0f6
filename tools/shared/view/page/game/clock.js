// Lets a live game run by itself. The server plays a few seconds ahead (tools/student/play/live.h), and we reveal the moves
// of that *plan* as their time comes. When the player interferes, we discard the rest and ask for a new plan.

const mostLiveMoves = 2000;  // the server replays the whole game for each request

class GameClock {
  constructor(page) {
    Object.assign(this, {page, now: 0, isRunning: false});  // `now` is in the game's milliseconds
    this.button = element('button', {class: 'primary', onclick: () => this.isRunning ? this.stop() : this.run(page.names)});
    this.slider = element('input', {type: 'range', min: -7, max: 1, value: -4, 'aria-label': 'Speed', oninput: () => this.showControls()});
    this.reading = element('span', {class: 'quiet reading'});
    this.box = element('div', {class: 'controls'}, this.button, this.slider, this.reading);
  }

  get speed() {
    return 2 ** Number(this.slider.value);
  }

  showControls() {
    const text = this.isRunning ? 'Stop' : 'Run';
    if (this.button.textContent !== text) this.button.textContent = text;
    this.button.disabled = Boolean(this.page.verdict);
    this.slider.ariaValueText = (this.speed < 1 ? '1/' + 1 / this.speed : this.speed + '×') + ' speed';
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
      this.advance(Math.min(elapsed, 100) * this.speed);  // a hidden tab gets no frames, and shouldn't catch up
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

  // Returns false if there is no plan, or if the player has made it obsolete in the meantime.
  async planAfter(names) {
    const request = this.request = this.page.ask([...names, 'run.' + Math.ceil(this.now + 8000 * this.speed)]);
    const table = await request;
    if (request !== this.request) return false;
    this.request = null;
    if (table.problem) return this.stop(table.problem).then(() => false);
    const game = new Game(table), turns = game.follow(game.start, table.moves);
    const sentAt = new Map(turns.flatMap(({sent}, k) => sent.map(packet => [packet, table.times[k]])));
    this.plan = {game, turns, sentAt};
    return true;
  }

  advance(elapsed) {
    const {page, plan: {game, game: {table}, turns}} = this, isLast = table.verdict || turns.length >= mostLiveMoves;
    this.now = Math.min(this.now + elapsed, table.now_ms);
    const count = lastAtMost(table.times, this.now) + 1;
    if (page.game !== game || page.turns.length !== count) {
      page.setTurns(game, turns.slice(0, count));
      page.showCards();
    }
    page.scene.network.draw({...page.surroundings(), packets: this.packets()}, true);
    this.showControls();
    if (isLast && count === turns.length) return this.stop(!table.verdict && `A game runs by itself for ${mostLiveMoves} moves. Continue by hand, or start again.`);
    if (!isLast && !this.request && table.now_ms - this.now < 4000 * this.speed) return this.planAfter(table.moves);
  }

  // A message on a cut link gets only halfway.
  packets() {
    const {game, position, faults: {isolated}} = this.page;
    return position.flight.map(packet => {
      const {from, to, text} = game.table.messages[packet.message], sentAt = this.plan.sentAt.get(packet) ?? 0;
      const share = (this.now - sentAt) / game.table.latency_ms;
      const isLost = share > 0.5 && from !== game.ids[to] && [from, game.ids[to]].some(id => isolated.includes(id));
      return {key: packet.message + ' ' + sentAt, from: game.ids.indexOf(from), to,
        ...isLost ? {share: 0.5, look: 'lost', text: ''} : {share, text: packetText(text)}};
    });
  }
}
