// Game page, which shows the scene, the run so far and the outcome. The moves are stored in the
// URL.

// Takes a puzzle's packed tables, for the mutant and optionally the correct protocol. Without
// tables, the page queries ./lab play after each move.
async function startGame(texts) {
  readColors();
  const page = new GamePage((await Promise.all(texts.map(unpacked))).map(table => new Game(table)));
  const fromAddress = () => page.go(location.hash ? decodeURIComponent(location.hash).split('/').slice(1).filter(Boolean) : null);
  addEventListener('hashchange', fromAddress);
  await fromAddress();
  if (page.clock && page.turns && !page.verdict && !location.hash && !prefersStillness()) await page.clock.run([]);
  return page;
}

const gameKeys = [
  ['j ↓', 'next button'], ['k ↑', 'previous button'], ['Enter', 'make that move'], ['u', 'undo'],
  ['h', 'a hint, in a puzzle'], ['Esc', 'back to the cards; close this'], ['?', 'this help'],
];

class GamePage {
  constructor(games) {
    this.games = games;
    [this.game] = games;
    this.names = [];
    this.filter = new Filter([]);
    this.board = element('div', {id: 'board'});
    part.isPuzzle = games.length > 0;
    this.clock = part.isPuzzle ? null : new GameClock(this);
    document.body.classList.add('game', 'watching');
    document.querySelector('main').prepend(this.board);
    onNewWidth(this.board, () => this.fit());
    listenTo({
      j: () => this.moveFocus(1), ArrowDown: () => this.moveFocus(1), k: () => this.moveFocus(-1), ArrowUp: () => this.moveFocus(-1),
      u: () => this.undo(), h: () => this.hint(), Escape: () => this.inspect(-1), '?': () => showGameHelp()});
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { readColors(); this.pane.redraw(); });
  }

  // Shows the game after the named moves, or after the opening if `names` is null. Impossible moves
  // are dropped, but remain in the URL until the next move. Input is disabled while we wait for the
  // server. The clock of a live game stops at `now`, or at the time of the last move.
  async go(names, now = 0) {
    const focused = document.activeElement;
    const [moveBefore, countBefore] = [this.turns?.at(-1)?.move, this.names.length];
    if (names) history.replaceState(null, '', '#moves/' + names.join('/'));
    if (!this.games.length) {
      this.clock.halt();
      this.board.inert = true;
      const answer = await (this.latest = this.ask(this.names = names ?? []));
      if (answer !== await this.latest) return;
      this.board.inert = false;
      this.clock.showControls();
      document.body.classList.remove('running');
      if (answer.problem) return this.remark ? this.say(answer.problem) : showError(new Error(answer.problem));
      this.game = new Game(answer);
      this.clock.now = Math.max(now, answer.now_ms);
      if (!names && answer.opening.length) return this.go(answer.opening);
    }
    const {game} = this;
    nameNodes(game.table.nodes);
    if (!this.turns) this.filter.simplify(game.hasCrashes);
    this.setTurns(game, game.follow(game.start, game.table.moves ?? names ?? []));
    this.verdict = game.table.verdict ?? game.verdict(this.position);
    this.show(this.names.length === countBefore + 1);
    const isUndone = this.names.length < countBefore;
    announce([isUndone ? `Back at move ${this.names.length}.` : this.storyOfMove(this.turns.length - 1), this.remark.innerText].join(' '));
    if (this.clock?.box.contains(focused)) focused.focus();
    if (!focused.isConnected) this.restoreFocus(focused, isUndone ? moveBefore : this.turns.at(-1)?.move);
    if (names?.length > this.names.length && !this.verdict) this.say(`Move ${this.names.length + 1} is not possible here: ${names[this.names.length]}.`);
  }

  setTurns(game, turns) {
    Object.assign(this, {game, turns, names: turns.map(({move}) => move.name), position: turns.at(-1)?.position ?? game.start,
      before: turns.at(-2)?.position ?? game.start, faults: faultsAfter(game, turns)});
  }

  play(name) {
    const names = [...this.names, this.clock?.timed(name) ?? name];
    return this.clock?.isRunning ? this.clock.run(names) : this.go(names);
  }

  // Hides whatever describes a single position, since it would go stale.
  prepareToRun(names) {
    history.replaceState(null, '', '#moves/' + (this.names = names).join('/'));
    document.body.classList.add('running', 'watching');
  }

  // Since every move recreates the buttons, we refocus the same toolbar button or else the moves of
  // the same node.
  restoreFocus(old, move) {
    if (this.verdict) return this.remark.focus({preventScroll: true});
    const tool = [...document.querySelectorAll('#tools button:enabled')].find(button => button.textContent === old.textContent);
    (tool ?? this.trays[move?.index ?? 0]).focus({preventScroll: true});
  }

  storyOfMove(k) {
    return k < 0 ? '' : `Move ${k + 1}: ` + storyOf(this.game, this.turns[k], this.turns[k - 1]?.position ?? this.game.start);
  }

  // Text alternative to the diagram.
  listOfMoves() {
    return fold('List of moves', ...this.turns.map((turn, k) => {
      const inspect = () => this.inspect(this.pane.run.at.indexOf(this.pane.run.firstMove + k));
      return element('p', {}, this.storyOfMove(k), ' ', element('button', {class: 'link', onclick: inspect}, 'inspect move ' + (k + 1)));
    }));
  }

  // Fetches the table after these moves from the server, returning {problem} on failure.
  async ask(names) {
    const response = await fetch(location.pathname, {method: 'POST', body: names.join(' ')}).catch(() => null);
    if (!response) return {problem: './lab play is not running. Restart it; this page keeps your moves.'};
    if (response.ok) return response.json();
    return {problem: (response.status === 500 ? 'Your code has failed outside of a handler: ' : '') + await response.text()};
  }

  undo() {
    return this.go(this.names.slice(0, -1));
  }

  show(isAnimated) {
    const {game, game: {table}, turns} = this;
    const canCrashInside = table.solution && Object.keys(table.rows).some(row => row.includes('!'));
    if (String(this.scene?.ids) !== String(game.ids)) {
      this.scene = new Scene(game.ids);
      this.trays = game.ids.map(id => element('div', {class: 'tray', role: 'group', 'aria-label': nodeName(id), tabindex: '-1'}));
    }
    document.title = table.title;
    document.getElementById('head').replaceChildren(
      element('h1', {}, table.title, ' ', backLink(), ...table.models?.length > 1 ? table.models.map(name => element('small', {}, element('a', {href: name}, name))) : []),
      ...game === this.games[1] ? [element('p', {class: 'verdict'}, 'Now the nodes run the correct protocol. No sequence of moves can achieve this goal: ' + withTags(table.task))]
        : [element('p', {}, withTags(table.story), canCrashInside ? ' A node can also crash within a handler: make the move first, and the page offers that.' : ''),
          element('p', {class: 'verdict'}, withTags(table.task ?? ''))]);
    document.getElementById('tools').replaceChildren(...this.tools());
    this.remark = element('div', {class: 'remark', tabindex: '-1'}, ...this.outcome(), ...this.otherWays());
    const moves = this.verdict ? '' : element('div', {class: 'moves'}, element('h2', {}, 'Your move'), ...this.scene.leftToRight.map(index => this.trays[index]));
    this.clock?.showControls();
    this.board.replaceChildren(this.clock?.box ?? '', this.scene.box, moves, this.remark, turns.length ? this.listOfMoves() : '');
    if (!turns.length) this.scene.releaseHeights();
    this.showScene(isAnimated);
    document.getElementById('panes').replaceChildren();
    this.pane = new Pane(runOfGame(game, turns), document.getElementById('panes'),
      {filter: this.filter, clicked: (pane, i) => this.inspect(i), pointed: showHint, scrolled: () => {}});
    this.inspect(-1);
    this.pane.scroller.scrollTop = this.pane.layout.height;
    if (this.verdict) for (const box of [this.remark, this.scene.box]) box.scrollIntoView({block: 'nearest'});  // the evidence takes priority
  }

  showCards() {
    const {game, position, faults, scene} = this, isRunning = this.clock?.isRunning;
    this.rings = new Rings(position.hosts.flatMap((host, lane) =>
      (game.table.hosts[host].timers ?? []).map(([move, set, due]) => ({lane, name: move.split('.')[2], set, due, end: Infinity}))));
    scene.show(subjectsIn(game, position, this.before, faults), {legend: this.rings.legend});
    this.trays.forEach((tray, index) => {
      const fresh = element('div', {}, element('b', {}, tagOf(game.ids[index])),
        ...buttonsOf(game, position, index, {...faults, isRunning}, (...details) => this.button(...details)));
      tray.style.cssText = scene.cards[index].style.cssText;
      if (isRunning && fresh.innerHTML === tray.innerHTML) return;  // replacing a button would swallow a click on it
      if (isRunning && tray.contains(document.activeElement)) tray.focus({preventScroll: true});
      tray.replaceChildren(...fresh.children);
    });
  }

  // The rings and cuts for Network.draw().
  surroundings() {
    const {game: {ids}, faults: {isolated}} = this, indexes = [...ids.keys()];
    return {rings: indexes.map(index => this.rings.leftAt(index, this.clock?.now)),
      cuts: indexes.flatMap(from => indexes.map(to => [from, to])).filter(pair => pair.some(index => isolated.includes(ids[index])))};
  }

  showScene(isAnimated) {
    const {game, turns, position, before, verdict} = this, last = turns.at(-1)?.move;
    const actionOf = move => move && !verdict && game.isAllowed(position, move) ? () => this.play(move.name) : null;
    const notes = [{node: last?.index, lines: [], isFocus: Boolean(last?.row)}];
    const skipped = last?.packet ? 0 : 0.4;  // skip the arrival phase if there is no message
    this.showCards();
    if (this.clock?.isRunning) return;
    animate(isAnimated ? 0.8 - skipped : 0, progress =>
      this.scene.network.draw({...this.surroundings(), notes, packets: packetsIn(game, position, before, last, skipped + (1 - skipped) * progress, actionOf)}, progress < 1));
  }

  fit() {
    if (!this.scene) return;
    this.scene.releaseHeights();
    this.showScene(false);
  }

  toggleDiagram(button) {
    button.ariaPressed = !document.body.classList.toggle('watching');
    this.pane.resize();
    this.pane.scroller.scrollTop = this.pane.layout.height;
    this.fit();
  }

  // Creates a button that plays `move`, possibly in place of the last one. It is disabled with a tooltip if the budget
  // is spent.
  button(move, text, title, replacesLast = false) {
    const position = replacesLast ? this.before : this.position;
    const spent = move.costs.find(budget => budget >= 0 && position.left[budget] <= 0);
    const {count, noun} = this.game.table.budgets[spent] ?? {};
    return element('button', {
      class: 'move ' + move.verb, 'data-move': move.name, disabled: spent !== undefined, 'aria-label': title ?? false,
      title: spent === undefined ? title ?? false : `This puzzle has no more ${noun}; it allows ${count}.`,
      onclick: () => replacesLast ? this.go([...this.names.slice(0, -1), this.turns.at(-1).move.time + move.name]) : this.play(move.name)}, text);
  }

  tools() {
    const {game, game: {table}, names} = this;
    const facts = [countOf(names.length, 'move') || 'no move yet', table.solution && 'the shortest solution has ' + table.solution.length,
      ...table.budgets.map(({count, noun}, k) => count && `${noun} left: ${this.position.left[k]}`)];
    const waits = game.moves(this.position).filter(({verb}) => verb === 'wait' && !this.verdict);
    return [
      element('button', {disabled: !names.length, onclick: () => this.undo()}, 'undo ( u )'),
      element('button', {disabled: !names.length, onclick: () => this.go([])}, 'start again'),
      ...table.solution ? [element('button', {onclick: () => this.hint()}, 'hint ( h )')] : [],
      ...game === this.games[1] ? [element('button', {onclick: () => this.switchTo(0, this.winning)}, 'back to the puzzle')] : [],
      ...waits.map(move => this.button(move, 'wait ' + move.text)),
      element('button', {'aria-pressed': String(!isWatching()), onclick: event => this.toggleDiagram(event.target)}, 'space-time diagram'),
      this.filter.controls(() => this.pane.arrange()).at(-1),
      copyButton(location.href, 'copy a link to these moves'), element('button', {onclick: showGameHelp}, 'help ( ? )'),
      element('span', {class: 'quiet'}, withTags(facts.filter(Boolean).join(' · ')))];
  }

  outcome() {
    const {verdict, game: {table}} = this;
    const printed = this.turns.at(-1)?.entries[0].printed;
    const prints = printed ? [element('h3', {}, 'The last handler printed'), element('pre', {class: 'printed'}, printed)] : [];
    if (!verdict && table.pruned_by) prints.push(element('p', {}, `Nothing is checked any more, because this run has left the bounds of the model: ${table.pruned_by}.`));
    const isLost = () => !this.game.crashesIn(this.turns.at(-1).move).length && this.game.search(this.position, 1000) === null;
    if (!verdict && table.solution && this.turns.length && isLost()) prints.push(element('p', {}, 'You can no longer win from this position. Undo some moves.'));
    if (!verdict) return prints;
    if (!table.solution) return [element('p', {class: 'verdict bad'}, '✕ ' + verdict), ...prints];
    return [element('p', {class: 'verdict good'}, `✓ You have won in ${this.names.length} moves: `, ...withRuleLinks(withTags(verdict))),
      element('p', {}, ...withRuleLinks(withTags(table.lesson))),
      ...this.games[1] ? [element('button', {onclick: () => this.compare()}, 'Try the same moves on the correct protocol')] : []];
  }

  // Offers alternative outcomes of the last move: a mid-handler crash, or different random numbers.
  otherWays() {
    const {game, turns} = this;
    const {plain, suffix, row} = turns.at(-1)?.move ?? {};
    if (!row || (this.verdict && game.table.solution)) return [];
    const crashes = game.isForbidden('crash.' + game.table.nodes[plain.index][0]) ? [] : game.crashesIn(plain, suffix);
    const redraw = {...plain, name: plain.name + '~' + (Number(suffix.split('~')[1] ?? 0) + 1)};
    const name = tagOf(game.ids[plain.index]);
    const effect = ({words}) => withTags(words.replace(/^node \S+ |{.*}/g, '').replace(/^its disk has/, 'writes'));
    const ways = [...crashes.map(move => this.button(move, `${name} crashes before it ${effect(move.next)}`, undefined, true)),
      ...game.table.rows[row][3] ? [this.button(redraw, name + ' draws other random numbers', undefined, true)] : []];
    return ways.length ? [element('div', {class: 'ways'}, 'You can change how the last move ends: ', ...ways)] : [];
  }

  say(...words) {
    this.remark.querySelector('.said')?.remove();
    this.remark.prepend(element('div', {class: 'said'}, ...words));
    announce(this.remark.firstChild.innerText);
    this.remark.scrollIntoView({block: 'nearest'});
  }

  hint() {
    if (!this.game.table.solution || this.verdict) return;
    const name = this.game.hint(this.position, this.names);
    if (!name) return this.say(name === null ? 'You can no longer win from this position. Undo some moves.' : 'There is no short win from this position. Undo some moves.');
    const [move, cut] = name.split('!');
    const button = this.board.querySelector(`.moves [data-move="${CSS.escape(move)}"]`);
    this.say('Try the marked move', cut ? ', and then let the node crash within that handler.' : '.');
    button?.classList.add('hinted');
    button?.focus();
    if (cut) this.board.addEventListener('click', () => this.board.querySelector(`[data-move="${CSS.escape(name)}"]`)?.classList.add('hinted'), {once: true});
  }

  switchTo(index, names) {
    this.game = this.games[index];
    return this.go(names);
  }

  // Replays the winning moves on the correct protocol and explains where the behavior differs.
  async compare() {
    const wrong = this.turns;
    this.winning = this.names;
    await this.switchTo(1, this.games[1].namesLike(wrong));
    this.say(...comparisonOf(this.games, [wrong, this.turns]));
    this.remark.focus();
  }

  // Replaces the cards with the details of event i, or restores them if i is -1.
  inspect(i) {
    const panel = document.getElementById('panel');
    const wasOpen = this.board.hidden;
    this.pane.choose(i);
    panel.hidden = i < 0;
    this.board.hidden = i >= 0;
    if (i < 0 && wasOpen) this.fit();
    if (i < 0) return wasOpen && this.board.querySelector('.fold summary')?.focus();
    showPanel(this.pane, to => this.inspect(to));
    panel.prepend(element('p', {}, element('button', {onclick: () => this.inspect(-1)}, 'back to the cards ( Esc )')));
    panel.focus();
  }

  moveFocus(by) {
    const stops = [...this.board.querySelectorAll(':is(.remark, .moves) button:enabled, :focus')];
    stops.at((Math.max(stops.indexOf(document.activeElement), -by) + by) % stops.length)?.focus();
  }
}

function showGameHelp() {
  showHelp(gameKeys,
    'You are the network and the clock. Unless the game is running by itself, nothing happens until you choose it: a timer fires when you like, and a message may stay in flight forever.',
    'Each node has a card with its state. To deliver a message, click its arrow, or the button that begins with “from” among the receiver’s moves.',
    'The space-time diagram has a line for each node, and time goes down. Click an event to see its details.');
}
