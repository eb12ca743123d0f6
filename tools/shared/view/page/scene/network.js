// Draws the center of a scene: nodes, links, in-flight messages and labels. This is hidden from
// screen readers, since the player and the games provide the same information as text.

const discRadius = 21;

class Network {
  // Takes a {tag, isClient} for each disc.
  constructor(parties, tiers, cards) {
    Object.assign(this, {tiers, cards, parts: new Map()});
    this.discs = parties.map(({tag, isClient}) => shape(['disc', isClient && 'client', tag.length > 3 && 'long'], tag.replace(/^0x(....).*/, '$1')));
    this.height = [130, 150, 190, 200, 220][parties.length - 1] ?? 260;
    this.box = element('div', {class: 'network', 'aria-hidden': 'true', style: `height: ${this.height}px`}, ...this.discs);
  }

  // Nodes are identified by index.
  //   links    set of 'from,to' links to draw; all by default
  //   cuts     [sender, receiver] pairs
  //   packets  {key, from, to, share, text, look, isFocus, onclick}; `share` is the fraction traveled
  //   notes    {node, lines, isFocus}, describing recent events at a node
  //   rings    for each node, the fraction that remains of its timer, if any
  draw({links, cuts = [], packets, notes = [], rings = []}, isMoving = false) {
    this.unused = new Set(this.parts.keys());
    this.room = this.box.getBoundingClientRect();
    this.placeDiscs();
    const cutLines = this.drawLinks(links, new Set(cuts.map(String)));
    this.discs.forEach((disc, index) => {
      disc.classList.toggle('focus', notes.some(({node, isFocus}) => node === index && isFocus));
      disc.classList.toggle('timed', rings[index] !== undefined);
      disc.style.setProperty('--left', rings[index] ?? 0);
    });
    const darts = this.spaced(packets).map(packet => ({...packet, at: this.drawPacket(packet)}));
    // Avoiding moving packets would make labels jitter.
    const layout = new LabelLayout(this.room, this.places, isMoving ? [] : darts.map(({at}) => at), cutLines);
    const labels = [...notes.map(({node, lines, isFocus}) => ({key: 'note ' + node, at: this.places[node], text: lines.join('\n'), look: 'note', isFocus})), ...darts];
    const rank = ({isFocus, look}) => !isFocus ? 2 : look === 'note' ? 1 : 0;
    const said = new Set();  // label a broadcast just once
    for (const label of labels.filter(({text}) => text).sort((one, other) => rank(one) - rank(other))) {
      const gist = [label.from ?? label.key, label.text].join();
      if (said.size < this.room.width / 100 && said.size < said.add(gist).size) this.drawLabel(label, layout, isMoving);
    }
    for (const key of this.unused) {
      this.parts.get(key).remove();
      this.parts.delete(key);
    }
  }

  // Returns the cached element for `key`, which is removed after any frame that doesn't request it.
  part(key, className) {
    if (!this.parts.has(key)) this.parts.set(key, this.box.appendChild(element('span')));
    this.unused.delete(key);
    return Object.assign(this.parts.get(key), {className});
  }

  line(key, look, from, to) {
    this.part(key, 'wire ' + look).style.cssText =
      `translate: ${from.x}px ${from.y}px; width: ${Math.hypot(to.x - from.x, to.y - from.y)}px; rotate: ${Math.atan2(to.y - from.y, to.x - from.x)}rad`;
  }

  // Aligns each disc with its card, curving each row so that no link passes through a third node.
  placeDiscs() {
    const boxes = this.cards.map(card => card.getBoundingClientRect());
    this.places = boxes.map(({left, width}, index) => {
      const isUpper = this.tiers[0].includes(index), tier = this.tiers[isUpper ? 0 : 1];
      const inset = discRadius + 8 + (tier.length > 2 ? 44 * (2 * tier.indexOf(index) / (tier.length - 1) - 1) ** 2 : 0);
      const at = {x: left + width / 2 - this.room.left, y: isUpper ? inset : this.room.height - inset};
      this.discs[index].style.translate = `${at.x}px ${at.y}px`;
      this.line('stalk ' + index, 'stalk', at, {x: at.x, y: isUpper ? 0 : this.room.height});
      return at;
    });
  }

  // Interpolates between two discs, offset to the right of the link. Self-messages circle the disc.
  along(from, to, share, offset = 7) {
    const [p, q] = [this.places[from], this.places[to]], margin = discRadius + 14;
    const angle = from === to ? 2 * Math.PI * share : Math.atan2(q.y - p.y, q.x - p.x);
    const [ahead, aside] = from === to ? [0, -margin] : [margin + share * (Math.hypot(q.x - p.x, q.y - p.y) - 2 * margin), offset];
    return {x: p.x + ahead * Math.cos(angle) - aside * Math.sin(angle), y: p.y + ahead * Math.sin(angle) + aside * Math.cos(angle), angle};
  }

  // Returns the ends of each line that marks a cut.
  drawLinks(links, cuts) {
    const cutLines = [];
    this.places.forEach((p, from) => this.places.forEach((q, to) => {
      if (links && !links.has(from + ',' + to) && !links.has(to + ',' + from)) return;
      const [there, back] = [cuts.has(from + ',' + to), cuts.has(to + ',' + from)];
      if (from < to) this.line(`link ${from} ${to}`, there && back ? 'cut' : '', p, q);
      if (!there || (back && from >= to)) return;
      const ends = back ? [0, 1].map(share => this.along(from, to, share, 0)) : [0, 0.5].map(share => this.along(from, to, share));
      if (!back) this.line(`cut ${from} ${to}`, 'cut one-way', ...ends);
      cutLines.push(ends);
    }));
    return cutLines;
  }

  // Keeps the messages on a link apart, so that a reader can count them.
  spaced(packets) {
    const limits = {};
    return [...packets].sort((one, other) => other.share - one.share).map(packet => {
      const link = [packet.from, packet.to], [p, q] = [0, 1].map(share => this.along(...link, share));
      const share = packet.look === 'lost' ? packet.share : clamp(packet.share, 0, limits[link] ?? 1);
      limits[link] = share - Math.min(0.25, 16 / Math.hypot(q.x - p.x, q.y - p.y));
      return {...packet, share};
    });
  }

  drawPacket({key, from, to, share, text, look = '', onclick = null}) {
    const at = this.along(from, to, share);
    if (from !== to) this.line('trail ' + key, 'trail ' + look, this.along(from, to, 0), at);
    Object.assign(this.part('dart ' + key, `dart ${look} ${onclick ? 'clickable' : ''}`),
      {onclick, title: text, style: `translate: ${at.x}px ${at.y}px; rotate: ${look === 'lost' ? 0 : at.angle}rad`});
    return at;
  }

  // Draws a label, unless there is no room for it. If the focused label would hide something, we try other widths.
  drawLabel(details, layout, isMoving) {
    const {key, at, text, look = '', isFocus, onclick = null} = details;
    const label = this.part('label ' + key, `label ${look} ${isFocus ? 'focus' : ''} ${onclick ? 'clickable' : ''}`);
    Object.assign(label, {textContent: text, onclick});
    let spot = {cost: Infinity};
    for (const maxWidth of isFocus ? ['', '98%', '38%', '26%'] : ['']) {
      label.style.maxWidth = maxWidth;
      const found = layout.bestSpot(details, label.offsetWidth, label.offsetHeight, isMoving && label.shift);
      if (found.cost < spot.cost) spot = {...found, maxWidth};
      if (spot.cost < (isMoving ? Infinity : acceptableCost)) break;
    }
    if (spot.cost === Infinity) return this.unused.add('label ' + key);
    const {width, height} = spot;
    layout.occupy(spot);
    label.shift = {x: spot.x - at.x, y: spot.y - at.y};
    label.style.maxWidth = spot.maxWidth;
    label.style.translate = `${Math.round(spot.x - width / 2)}px ${Math.round(spot.y - height / 2)}px`;
    this.line('pointer ' + key, 'pointer ' + look, at, {x: clamp(at.x, spot.x - width / 2 + 8, spot.x + width / 2 - 8), y: spot.y});
  }
}

const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

let nextFrame = 0;
const prefersStillness = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

// Cancels any running animation, then calls `draw` with progress from 0 to 1 (or just with 1, if
// the reader prefers reduced motion).
function animate(seconds, draw) {
  cancelAnimationFrame(nextFrame);
  if (!seconds || prefersStillness()) return draw(1);
  const begun = performance.now();
  (function frame(now) {
    const progress = clamp((now - begun) / 1000 / seconds, 0, 1);
    if (progress < 1) nextFrame = requestAnimationFrame(frame);
    draw(progress);
  })(begun);
}

function onNewWidth(box, action) {
  let width = box.clientWidth;
  addEventListener('resize', () => {
    if (box.clientWidth && box.clientWidth !== width) action();
    width = box.clientWidth;
  });
}
