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

const mostListedMoves = 100;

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
    if (!part.isPuzzle) Object.assign(this, {clock: new GameClock(this), server: new GameServer()});
    document.body.classList.toggle('live', !part.isPuzzle);
    document.body.classList.add('game', 'watching');
    document.querySelector('main').prepend(this.board);
    onNewWidth(this.board, () => this.fit());
    listenTo({
      j: () => this.moveFocus(1), ArrowDown: () => this.moveFocus(1), k: () => this.moveFocus(-1), ArrowUp: () => this.moveFocus(-1),
      u: () => this.undo(), h: () => this.hint(), Escape: () => this.inspect(-1), '?': () => showGameHelp()});
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { readColors(); this.builtPane?.redraw(); });
  }

  // Shows the game after the named moves, or after the opening if `names` is null. Impossible moves
  // are dropped, but remain in the URL until the next move. The clock of a live game stops at `now`, or at the time of the last move.
  async go(names, now = 0) {
    const focused = document.activeElement;
    const [moveBefore, countBefore] = [this.turns?.at(-1)?.move, this.names.length];
    if (names) history.replaceState(null, '', '#moves/' + names.join('/'));
    let {game} = this, turns;
    if (this.server) {
      this.clock.halt();
      const request = this.clock.request = this.server.ask(this.names = names ?? []), answer = await request;
      if (request !== this.clock.request) return;
      this.clock.halt();
      this.clock.showControls();
      document.body.classList.remove('running');
      if (answer.problem) return this.remark ? this.say(answer.problem) : showError(new Error(answer.problem));
      ({game, turns} = answer);
      this.clock.now = Math.max(now, game.table.now_ms);
      if (!names && game.table.opening.length) return this.go(game.table.opening);
    }
    nameNodes(game.table.nodes);
    if (!this.turns) this.filter.simplify(game.hasCrashes);
    this.setTurns(game, turns ?? game.follow(game.start, names ?? []));
    this.verdict = game.table.verdict ?? game.verdict(this.position);
    cite(this.verdict);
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
    if (this.log?.game !== game) this.log = new GameLog(game);
    this.log.follow(turns);
  }

  play(...moves) {
    const names = [...this.names, ...moves.map(name => this.clock?.timed(name) ?? name)];
    return this.clock?.isRunning ? this.clock.run(names) : this.go(names);
  }

  // Returns the move that does `verb` to a packet, if the player may make it.
  moveFor(verb, packet) {
    const {game, position} = this;
    return visibleMoves(game, position).find(move => move.verb === verb && move.packet === packet && game.isAllowed(position, move));
  }

  // Names are relative to the position on the screen, so we ignore a click while an earlier move is pending.
  drop(packet) {
    const move = this.moveFor('lose', packet);
    if (move && this.names.length === this.turns.length) return this.play(move.name);
  }

  async startAgain() {
    const wasRunning = this.clock?.isRunning;
    await this.go([]);
    if (wasRunning) await this.clock.run([]);
  }

  // Hides whatever describes a single position, since it would go stale.
  prepareToRun(names) {
    history.replaceState(null, '', '#moves/' + (this.names = names).join('/'));
    document.body.classList.add('running', 'watching');
    this.showCards();
  }

  // Since every move recreates the buttons, we refocus the same toolbar button or else the moves of
  // the same node.
  restoreFocus(old, move) {
    if (this.verdict) return this.remark.focus({preventScroll: true});
    const tool = [...document.querySelectorAll('#tools button:enabled')].find(button => button.textContent === old.textContent);
    (tool ?? this.board.querySelector(`.actions [data-move="${CSS.escape(old.dataset.move)}"]`) ?? this.trays[move?.index ?? 0]).focus({preventScroll: true});
  }

  storyOfMove(k) {
    return k < 0 ? '' : `Move ${k + 1}: ` + storyOf(this.game, this.turns[k], this.turns[k - 1]?.position ?? this.game.start);
  }

  // Text alternative to the diagram. A live game can be long, so we describe its moves only on request.
  listOfMoves() {
    const list = fold('List of moves'), first = Math.max(0, this.turns.length - mostListedMoves);
    const describe = k => {
      const inspect = () => this.inspect(this.pane.run.at.indexOf(this.pane.run.firstMove + k));
      return element('p', {}, this.storyOfMove(k), ' ', element('button', {class: 'link', onclick: inspect}, 'inspect move ' + (k + 1)));
    };
    const fill = () => list.open && list.children.length === 1 &&
      list.append(first ? element('p', {}, `Only the last ${mostListedMoves} moves are listed.`) : '', ...[...this.turns.keys()].slice(first).map(describe));
    list.addEventListener('toggle', fill);
    fill();
    return list;
  }

  // The space-time diagram, which we also build only when it is needed.
  get pane() {
    if (!this.builtPane) {
      this.builtPane = new Pane(runOfGame(this.game, this.turns), document.getElementById('panes'),
        {filter: this.filter, clicked: (pane, i) => this.inspect(i), pointed: showHint, scrolled: () => {}});
    }
    return this.builtPane;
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
      if (this.clock) for (const card of this.scene.cards) card.append(element('div', {class: 'actions'}));
    }
    document.title = table.title;
    document.getElementById('head').replaceChildren(
      element('h1', {}, table.title, ' ', backLink()),
      ...game === this.games[1] ? [element('p', {class: 'verdict'}, 'Now the nodes run the correct protocol. No sequence of moves can achieve this goal: ' + withTags(table.task))]
        : [element('p', {}, withTags(table.story), canCrashInside ? ' A node can also crash within a handler: make the move first, and the page offers that.' : ''),
          element('p', {class: 'verdict'}, withTags(table.task ?? ''))],
      ...this.clock ? liveAdvice(table) : []);
    document.getElementById('tools').replaceChildren(...this.tools());
    this.remark = element('div', {class: 'remark', tabindex: '-1'}, ...this.outcome(), ...this.otherWays());
    const moves = this.verdict ? '' : element('div', {class: 'moves'}, element('h2', {}, 'Your move'), ...this.scene.leftToRight.map(index => this.trays[index]));
    this.clock?.showControls();
    // The controls and the scene stay in the document, so that they keep the focus and don't swallow a click.
    if (!this.scene.box.isConnected) this.board.replaceChildren(this.clock?.box ?? '', this.scene.box);
    while (this.scene.box.nextSibling) this.scene.box.nextSibling.remove();
    this.board.append(moves, this.remark, turns.length ? this.listOfMoves() : '');
    if (!turns.length) this.scene.releaseHeights();
    this.showScene(isAnimated);
    document.getElementById('panes').replaceChildren();
    this.builtPane = null;
    this.inspect(-1);
    if (!isWatching()) this.pane.scroller.scrollTop = this.pane.layout.height;
    if (this.verdict) for (const box of [this.remark, this.scene.box]) box.scrollIntoView({block: 'nearest'});  // the evidence takes priority
  }

  showCards() {
    const {game, position, faults, scene} = this, isLive = Boolean(this.clock), isRunning = this.clock?.isRunning;
    this.rings = new Rings(position.hosts.flatMap((host, lane) =>
      (game.table.hosts[host].timers ?? []).map(([move, set, due]) => ({lane, name: move.split('.')[2], set, due, end: Infinity}))));
    scene.show(subjectsIn(game, this.log, position, this.before, faults), {legend: this.rings.legend, board: topicRows(this.log, 'board', ...this.log.ends) ?? []});
    this.trays.forEach((tray, index) => {
      const {actions, steps} = buttonsOf(game, position, index, {...faults, isLive, isRunning}, (...details) => this.button(...details));
      tray.style.cssText = scene.cards[index].style.cssText;
      tray.replaceChildren(element('b', {}, tagOf(game.ids[index])), ...isLive ? [] : actions, ...steps);
      if (isLive) updateButtons(scene.cards[index].lastChild, this.verdict ? [] : actions);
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
    const actionOf = packet => {
      const move = !verdict && this.moveFor(this.clock ? 'lose' : 'deliver', packet);
      return move ? () => this.clock ? this.drop(packet) : this.play(move.name) : null;
    };
    const notes = notesOf(game, this.clock ? turns.slice(-1) : []).map(note => ({...note, isFocus: note.node === last?.index && Boolean(last.row)}));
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
      element('button', {class: 'again', disabled: !names.length && !this.clock, onclick: () => this.startAgain()}, 'start again'),
      ...table.solution ? [element('button', {onclick: () => this.hint()}, 'hint ( h )')] : [],
      ...game === this.games[1] ? [element('button', {onclick: () => this.switchTo(0, this.winning)}, 'back to the puzzle')] : [],
      ...waits.map(move => this.button(move, 'wait ' + move.text)),
      element('button', {'aria-pressed': String(!isWatching()), onclick: event => this.toggleDiagram(event.target)}, 'space-time diagram'),
      this.filter.controls(() => this.builtPane?.arrange()).at(-1),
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
    (i < 0 ? this.builtPane : this.pane)?.choose(i);
    panel.hidden = i < 0;
    this.board.hidden = i >= 0;
    if (i < 0 && wasOpen) this.fit();
    if (i < 0) return wasOpen && this.board.querySelector('.fold summary')?.focus();
    showPanel(this.pane, to => this.inspect(to));
    panel.prepend(element('p', {}, element('button', {onclick: () => this.inspect(-1)}, 'back to the cards ( Esc )')));
    panel.focus();
  }

  moveFocus(by) {
    const stops = [...this.board.querySelectorAll(':is(.actions, .remark, .moves) button:enabled, :focus')];
    stops.at((Math.max(stops.indexOf(document.activeElement), -by) + by) % stops.length)?.focus();
  }
}

// Explains the controls of a live game, and links to the part's other games.
function liveAdvice({models, model}) {
  const others = models.filter(name => name !== model).flatMap(name => [', ', element('a', {href: name}, name)]).slice(1);
  return [element('p', {}, element('b', {}, 'Click a message to drop it.'), ' If it is too fast, use Step. While the clock is stopped, ',
    'you can also fire timers, and deliver messages in any order.'),
  others.length ? element('p', {class: 'quiet'}, 'Other games: ', ...others) : ''];
}

// Replaces only the buttons that have changed, since replacing one would swallow a click on it. The focus stays in place.
function updateButtons(box, buttons) {
  buttons.forEach((button, k) => {
    const old = box.children[k], hadFocus = old === document.activeElement;
    if (!old) box.append(button);
    else if (!old.isEqualNode(button)) old.replaceWith(button);
    if (hadFocus) box.children[k].focus({preventScroll: true});
  });
  while (box.children.length > buttons.length) box.lastChild.remove();
}

function showGameHelp() {
  showHelp(gameKeys,
    'You are the network and the clock. Unless the game is running by itself, nothing happens until you choose it: a timer fires when you like, and a message may stay in flight forever.',
    `Each node has a card with its state. A click on a message ${part.isPuzzle ? 'delivers' : 'drops'} it. The button that begins with “from”, among the receiver’s moves, always delivers it.`,
    'The space-time diagram has a line for each node, and time goes down. Click an event to see its details.');
}
