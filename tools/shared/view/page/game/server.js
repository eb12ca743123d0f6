// The page's connection to ./lab play (tools/student/play/main.cc), which runs the nodes of a live game. A response usually
// supplements the previous one, so a move costs the same however long the game has been going on.

class GameServer {
  // Resolves to the {game, turns} after the named moves, or to a {problem}. We send one request at a time, and skip
  // one that has become obsolete while it was waiting.
  ask(names) {
    this.wanted = names;
    const request = async () => {
      if (names !== this.wanted) return {};
      const address = location.pathname + '?' + (this.game?.table.version ?? '');
      const response = await fetch(address, {method: 'POST', body: names.join(' ')});
      if (response.ok) return this.merge(await response.json(), names);
      return {problem: (response.status === 500 ? 'Your code has failed outside of a handler: ' : '') + await response.text()};
    };
    return this.latest = Promise.resolve(this.latest).then(request)
      .catch(() => ({problem: './lab play is not running. Restart it; this page keeps your moves.'}));
  }

  merge(news, names) {
    if (news.is_supplement) {
      const {table} = this.game, {hosts = [], entries = [], messages, rows, ...rest} = news;
      for (const host of hosts) table.hosts.push(host);
      for (const entry of entries) table.entries.push(entry);
      Object.assign(table, rest, {messages: Object.assign(table.messages ?? {}, messages), rows: Object.assign(table.rows, rows)});
    } else {
      Object.assign(this, {game: new Game(news), turns: [], firstSent: new Map()});
    }

    const {game, game: {table: {moves}}} = this;
    // The server has kept the moves that we named. It has given new hosts to the rest, even if it made the same ones again.
    const differing = this.turns.findIndex(({move}, k) => move.name !== names[k]);
    const kept = this.turns.slice(0, differing < 0 ? undefined : differing);
    this.turns = [...kept, ...game.follow(kept.at(-1)?.position ?? game.start, moves.slice(kept.length))];
    this.annotateFrom(kept.length);
    return {game, turns: this.turns};
  }

  // Gives each turn its `time`, and each packet its `text` and `sentAt`. A packet is routine if its link has carried one
  // with the same text before, as is the case for heartbeats.
  annotateFrom(first) {
    const {game: {table}, turns, firstSent} = this;
    for (const [gist, k] of firstSent) if (k >= first) firstSent.delete(gist);

    for (let k = first; k < turns.length; ++k) {
      turns[k].time = table.times[k];
      for (const packet of turns[k].sent) {
        const {from, to, text} = table.messages[packet.message], words = packetText(text), gist = [from, to, words].join();
        Object.assign(packet, {text: words, sentAt: table.times[k], isRoutine: firstSent.has(gist)});
        if (!packet.isRoutine) firstSent.set(gist, k);
      }
    }
  }
}
