// The events of a game, in the form that a Moment (topics/topics.js) reads from a Run. Unlike a Run, it can follow a game
// that is running by itself, since a move only adds its own events.

class GameLog {
  constructor(game) {
    Object.assign(this, {game, nodes: game.ids, laneOf: new Map(game.ids.map((id, lane) => [id, lane])), tour: [], outages: []});
    this.turns = [];
    this.starts = [];  // the index of each turn's first event
    for (const column of GameLog.columns) this[column] = [];
  }

  static columns = ['kind', 'name', 'node', 'peer', 'content', 'cause', 'writeOf'];

  // The last event of the game, and the last one before the latest turn.
  get ends() {
    return [this.kind.length - 1, this.turns.length > this.game.prelude.length ? this.starts.at(-1) - 1 : this.kind.length - 1];
  }

  // Makes the log match the prelude followed by these turns.
  follow(turns) {
    const all = [...this.game.prelude, ...turns];
    while (this.turns.length && this.turns.at(-1) !== all[this.turns.length - 1]) {
      this.turns.pop();
      const length = this.starts.pop();
      for (const column of GameLog.columns) this[column].length = length;
    }
    for (const turn of all.slice(this.turns.length)) this.add(turn);
  }

  // In a game, a write is durable at once.
  add(turn) {
    const start = this.kind.length;
    this.turns.push(turn);
    this.starts.push(start);
    turn.entries.forEach((entry, k) => {
      const isWrite = entry.kind === 'durable';
      const event = {...entry, kind: isWrite ? 'persist' : entry.kind, content: entry.content ? JSON.parse(entry.content) : undefined,
        cause: k ? start : -1, writeOf: isWrite ? {to: start, end: 'durable'} : null};
      for (const column of GameLog.columns) this[column].push(event[column]);
    });
  }

  statesAt(lane, i) {
    return {now: viewIn(this.game, this.turns[lastAtMost(this.starts, i)].position, lane)};
  }
}
