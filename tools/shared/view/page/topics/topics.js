// A *topic* teaches the scene what a part is about. The part's drawings.json selects one of those in this folder.
// Every key is optional. The first two apply to all of the part's pages:
//
//   words      for each type of message, timer, input or output, a function from its content to plain words
//   timer      {name, legend} of the timer to draw as a ring
//
// The next ones illustrate the tour. With `fitsAnyRun`, they also illustrate games and failed runs:
//
//   card       a function from a Moment to the rows on a running node's card, or to null for the plain fields
//   disk       likewise, for rows that remain while the node is down
//   board      likewise, for rows about the whole system
//   fitsAnyRun whether these rows are true in any run, even of a solution that has a bug or other messages than ours
//   covers     the fields of a view, and possibly 'outputs', that the card makes redundant outside the tour
//
// The others apply only to the tour:
//
//   tourWords  like `words`, for phrases that would be wrong in other runs
//   keepsLog   whether the cards also draw the declared log
//   hidesRoles whether the headings omit the role and the term
//   outsiders  parties that aren't nodes, such as a customer, each with the text of its disc
//   peerOf     a function from an input or output and its Moment to the node or outsider at the other end
//   rows       the ids and outsiders in the upper and the lower row
//
// A row is a title followed by chips. Falsy rows and chips are skipped.

// `look` is any of good, busy, bad, vacant, large and tile.
const chip = (text, look = '') => ({text: String(text), look});
const quoted = text => `"${clipped(readable(text), 24)}"`;
const variantOf = value => Object.entries(value)[0];

// A chip for each of `ids`, padded with vacant ones up to `size`.
function tally(ids, size) {
  return Array.from({length: size}, (unused, k) => k < ids.length ? chip(tagOf(ids[k]), 2 * ids.length > size ? 'good' : 'busy') : chip('', 'vacant'));
}

// Wraps a value so that reading a missing field throws.
function strictly(value) {
  return value !== Object(value) || typeof value === 'function' ? value : new Proxy(value, {get(target, key) {
    if (typeof key === 'string' && !(key in target)) throw new TypeError('there is no field ' + key);
    return strictly(target[key]);
  }});
}

// Returns what `read` returns, or undefined if it needs a field that the solution's types don't have.
function ifFieldsMatch(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}

// Translates a label such as 'VoteReply {granted: true}'. Returns undefined if the topic has no words for it, which
// includes a student's type that has our name but other fields.
function plainWords(label, words = topic().words ?? {}) {
  const {name, content = {fields: []}} = splitLabel(label);
  return Object.hasOwn(words, name) ? ifFieldsMatch(() => words[name](strictly(plainOf(content)))) : undefined;
}

// Returns the last `count` items, but prefers those whose `textOf` a violation quotes.
function latest(items, count, textOf) {
  const wanted = [...items.filter(item => !isCited(`"${textOf(item)}"`)), ...items.filter(item => isCited(`"${textOf(item)}"`))].slice(-count);
  return items.filter(item => wanted.includes(item));
}

// A run up to and including event `last`, from the point of view of one node or outsider.
class Moment {
  constructor(run, last, id) {
    Object.assign(this, {run, last, id, nodes: run.nodes, noun: nouns.get(idText(id)) ?? id, isTour: run.tour.length > 0});
    this.view = this.viewOf(id);
  }

  // Outside a tour, a node that is down has no view.
  viewOf(id, last = this.last) {
    const lane = this.run.laneOf.get(id);
    const state = lane !== undefined && (this.isTour || !isDown(this.run, lane, last)) && this.run.statesAt(lane, last).now;
    return state && plainOf(state);
  }

  // The `fate` of a write is "in flight", "durable" or "lost".
  eventAt(i) {
    const {kind, name, node, peer, content, cause, writeOf: {[i]: write}} = this.run;
    return {i, kind: kind[i], name: name[i], node: node[i], peer: peer[i], content: this.isTour ? content[i] : strictly(content[i] ?? {}), cause: cause[i],
      fate: write && (write.to <= this.last ? write.end : 'in flight')};
  }

  // Returns the events so far that match any of the patterns, such as "send Reply".
  all(...patterns) {
    return this.indexesOf(patterns).map(i => this.eventAt(i));
  }

  own(...patterns) {
    const {run} = this;
    return this.indexesOf(patterns).filter(i => run.node[i] === this.id).map(i => this.eventAt(i));
  }

  indexesOf(patterns) {
    const {kind, name} = this.run, pairs = patterns.map(pattern => pattern.split(' ')), found = [];
    for (let i = 0; i <= this.last; ++i) {
      if (pairs.some(pair => pair[1] === (name[i] ?? '') && pair[0] === kind[i])) found.push(i);
    }
    return found;
  }
}

// Draws rows as list items, outlining the chips that `oldRows` didn't have.
function chipRows(rows, oldRows) {
  return rows.filter(Boolean).map(([title, ...chips]) => {
    const old = oldRows.find(row => row?.[0] === title) ?? [];
    return element('li', {class: 'chips'}, title && shape(['quiet'], title), ...chips.filter(Boolean).map(each =>
      shape(['chip', each.look, !old.some(other => isSameData(other, each)) && 'fresh'], each.text)));
  });
}
