// Game logic, driven by the transition table described in tools/student/play/table.h. A position
// consists of each node's host, the in-flight packets in the order sent, and the remaining budgets.

class Game {
  constructor(table) {
    this.table = table;
    const pattern = text => text.replace(/\./g, '\\.').replace(/\*/g, '.*').replace(/\?/g, '.');
    this.patterns = table.budgets.map(({patterns}) => new RegExp('^(' + patterns.map(pattern).join('|') + ')(\\.\\d+)?$'));
    this.budgetOf = new Map();
    this.ids = table.nodes.map(([id]) => id);
    this.hasCrashes = this.ids.some(id => !this.isForbidden('crash.' + id));
    const first = {hosts: table.nodes.map((unused, index) => index), flight: [], left: table.budgets.map(({count}) => count)};
    this.prelude = this.follow(first, table.begin, true);
    this.start = this.prelude.at(-1).position;
  }

  // Returns the index of the budget that a move is charged to, or -1 if the move is free.
  budget(name) {
    if (!this.budgetOf.has(name)) this.budgetOf.set(name, this.patterns.findIndex(pattern => pattern.test(name)));
    return this.budgetOf.get(name);
  }

  isForbidden(name) {
    return this.table.budgets[this.budget(name)]?.count === 0;
  }

  // Puzzles hide any message that the player isn't allowed to deliver.
  isHidden(packet) {
    return this.isForbidden('deliver' + this.table.messages[packet.message].name);
  }

  // Returns all moves with their budget costs, named as in tools/student/play/game.h.
  moves({hosts, flight}) {
    const {table} = this;
    const moves = hosts.flatMap((host, index) => table.hosts[host].moves.map(([name, text]) => ({name, text, index, row: host + ' ' + name})));
    const counts = new Map();
    for (const packet of flight) {
      const {to: index, name, text} = table.messages[packet.message];
      counts.set(name, (counts.get(name) ?? 0) + 1);
      const rest = name + (counts.get(name) > 1 ? '.' + counts.get(name) : '');
      if (table.hosts[hosts[index]].is_up) moves.push({name: 'deliver' + rest, text, index, packet, row: hosts[index] + ' ' + packet.message});
      moves.push({name: 'duplicate' + rest, index, packet}, {name: 'lose' + rest, index, packet});
    }
    for (const [name, text, entry] of table.waits ?? []) moves.push({name, text, entry});
    return moves.map(move => Object.assign(move, {verb: move.name.split('.')[0], costs: [this.budget(move.name)]}));
  }

  // Returns the variants of `move` in which the node crashes partway through the handler.
  crashesIn(move, suffix = '') {
    const [, entries = [], cuts = []] = this.table.rows[move.row + suffix] ?? [];
    const crash = this.budget('crash.' + this.table.nodes[move.index]?.[0]);
    return cuts.map(([effects, line]) => ({
      ...move, name: move.name + suffix + '!' + effects, row: move.row + suffix + '!' + effects,
      costs: [...move.costs, crash], next: this.table.entries[entries[line]]}));
  }

  isAllowed({left}, move) {
    return move.costs.every(budget => budget < 0 || left[budget] > 0);
  }

  // Plays a move and returns the turn: the move, trace entries, sent packets and resulting
  // position.
  make({hosts, flight, left}, move, isFree = false) {
    const {table} = this;
    const {verb, packet} = move;
    const [host, numbers] = move.row ? table.rows[move.row] : [hosts[move.index], [move.entry ?? table.messages[packet.message][verb]]];
    const entries = numbers.map(number => table.entries[number]);
    const sent = verb === 'duplicate' ? [{message: packet.message, copyOf: packet}]
      : entries.filter(entry => 'message' in entry).map(({message}) => ({message}));
    const position = {
      hosts: hosts.map((old, index) => index === move.index ? host : old),
      flight: flight.filter(each => each !== packet || verb === 'duplicate').concat(sent),
      left: left.map((count, budget) => count - (!isFree && move.costs.includes(budget)))};
    return {move, entries, sent, position};
  }

  // Plays the named moves and returns the turns, stopping at an impossible move or when the game is
  // won.
  follow(position, names, isFree = false) {
    const turns = [];
    for (const text of names) {
      const [, time = '', name, suffix, cut = ''] = text.match(/^(\d+:)?([^@~!]*)(.*?)(!\d+)?$/);
      const plain = this.moves(position).find(move => move.name === name);
      if (!plain || (!isFree && this.verdict(position))) break;
      const crash = cut ? [this.budget('crash.' + this.table.nodes[plain.index]?.[0])] : [];
      const move = {...plain, name: text, row: plain.row && plain.row + suffix + cut, costs: [...plain.costs, ...crash], plain, time, suffix};
      if ((move.row && !this.table.rows[move.row]) || !(isFree || this.isAllowed(position, move))) break;
      turns.push(this.make(position, move, isFree));
      position = turns.at(-1).position;
    }
    return turns;
  }

  // Translates another game's turns into moves, placing each mid-handler crash before the same
  // effect.
  namesLike(turns) {
    return turns.reduce((names, {move, entries}) => {
      const last = move.name.includes('!') && this.follow(this.start, [...names, move.plain.name])[names.length];
      const isAlike = crash => this.table.entries[this.table.rows[crash.row]?.[1].at(-1)]?.words === entries.at(-1).words;
      return [...names, last && this.crashesIn(last.move).find(isAlike)?.name || move.name];
    }, []);
  }

  // Returns the winning verdict, or '' if the puzzle isn't won
  // (tools/maintainer/puzzles/verdicts.h).
  verdict({hosts}) {
    if (!this.table.verdicts) return '';
    const {branches, words} = this.table.verdicts;
    return words[hosts.reduce((at, host) => branches[at][this.table.hosts[host].look], branches.length - 1)];
  }

  // Returns the first move of a shortest win, null if there is none, or undefined if the search
  // gives up.
  search(start, maxPositions = 30000) {
    const keyOf = ({hosts, flight, left}) => [hosts, left, flight.map(({message}) => message).sort()].join(' ');
    const seen = new Set([keyOf(start)]);
    const queue = [{position: start}];
    for (const {position, first} of queue) {
      if (queue.length > maxPositions) return undefined;
      const shown = {...position, flight: position.flight.filter(packet => !this.isHidden(packet))};
      for (const move of this.moves(shown).flatMap(move => [move, ...this.crashesIn(move)])) {
        if (move.verb === 'lose' || !this.isAllowed(position, move)) continue;
        const next = this.make(shown, move).position;
        if (this.verdict(next)) return first ?? move.name;
        if (seen.size < seen.add(keyOf(next)).size) queue.push({position: next, first: first ?? move.name});
      }
    }
    return null;
  }

  // Suggests the next move of the known solution if that still wins, falling back on search().
  hint(position, made) {
    const unmatched = [...made];
    const rest = this.table.solution.filter(name => !unmatched.includes(name) || !unmatched.splice(unmatched.indexOf(name), 1));
    const end = this.follow(position, rest).at(-1);
    return end && this.verdict(end.position) ? rest[0] : this.search(position);
  }
}
