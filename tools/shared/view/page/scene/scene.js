// Snapshot of the system, used by both the player and the games: the network (network.js) between
// two rows of cards that show each node's state.

class Scene {
  // The last argument is the topic (topics/topics.js) of an illustrated tour. Its outsiders are indexed after the nodes.
  constructor(ids, groups = [], {outsiders = {}, rows} = {}) {
    tagNodes(ids);
    const everyone = [...ids, ...Object.keys(outsiders)];
    const kinds = everyone.map(id => outsiders[id] ? id : groups.find(({nodes}) => nodes.includes(id))?.name ?? nouns.get(idText(id)));
    this.ids = ids;
    this.kinds = new Set(kinds).size > 1 ? ids.map((id, index) => nouns.get(idText(id)) ?? kinds[index]) : [];
    this.cards = everyone.map(id => element('div', {class: 'card', role: 'group', 'aria-label': outsiders[id] ? id : nodeName(id)},
      element('p', {class: 'heading'}), element('ul', {class: 'state'})));
    const tiers = rows?.map(row => row.map(id => everyone.indexOf(id))) ?? tiersOf(kinds);
    const across = index => tiers.filter(tier => tier.includes(index)).map(tier => (tier.indexOf(index) + 0.5) / tier.length)[0];
    this.leftToRight = [...everyone.keys()].sort((one, other) => across(one) - across(other));
    this.rows = tiers.map(tier => element('div', {class: 'cards'}, ...tier.map(index => this.cards[index])));
    this.network = new Network(everyone.map(id => ({tag: outsiders[id] ?? tagOf(id), isClient: id in outsiders || /client|gateway/.test(nodeName(id))})), tiers, this.cards);
    this.board = element('ul', {class: 'state overview'});
    this.legend = element('p', {class: 'key quiet'});
    const columns = Math.max(...tiers.map(tier => tier.length));
    this.box = element('div', {class: 'scene', style: `--columns: ${columns}`, role: 'group', 'aria-label': 'The nodes', tabindex: columns > 4 && '0'},
      element('div', {}, this.rows[0], this.network.box, this.rows[1]), this.board, this.legend);
  }

  // Takes one subject (drawings.js) per node, extended with `role`, `color`, a `fault` such as
  // "down", `outputs` (of which the last `newOutputs` are highlighted) and the topic's `rows`
  // (illustration.js). With `isWhole`, long values aren't shortened.
  show(subjects, {hiddenFields = [], board = [], legend} = {}) {
    const drawn = drawFields(subjects.filter(({hidesFields}) => !hidesFields || topic().keepsLog), this.ids);
    subjects.forEach((subject, index) => {
      const {id, role = '', color = 'line', fault = '', outputs = [], newOutputs, rows = [], hidesFields} = subject;
      for (const each of [this.cards[index], this.network.discs[index]]) {
        each.style.setProperty('--role', `var(--${fault === 'down' ? 'red' : color === 'line' ? 'faint' : color})`);
        each.classList.toggle('down', fault === 'down');
        each.classList.toggle('notable', color !== 'line');
      }
      const [heading, state] = this.cards[index].children;  // a game may have added buttons
      heading.replaceChildren(element('b', {}, tagOf(id)), ...[this.kinds[index], ...role.split(', ')].filter(Boolean).map(text => shape(['role'], text)),
        fault && shape(['fault'], fault));
      state.replaceChildren(...rows, ...hidesFields ? [] : fieldRows(subject, drawn, hiddenFields), ...drawingRows(subject, drawn),
        ...outputRows(outputs, newOutputs));
    });
    this.board.replaceChildren(...board);
    this.legend.textContent = [...drawn.map(each => each.legend && `${each.title}: ${each.legend}`), legend].filter(Boolean).join(' · ');
    [...this.rows, this.board, this.legend].forEach(keepHeight);
  }

  // Call this when the width has changed.
  releaseHeights() {
    for (const box of [...this.rows, this.board, this.legend]) box.style.minHeight = '';
  }
}

// Prevents a box from shrinking, so that the controls below don't move away from the pointer.
function keepHeight(box) {
  box.style.minHeight = box.offsetHeight + 'px';
}

// Splits node indexes into upper and lower rows. Nodes of one kind share a row, with the most
// common kind below, provided that both rows fit on a phone. Otherwise we split the nodes evenly.
function tiersOf(kinds) {
  const indexes = [...kinds.keys()], half = kinds.length / 2, room = Math.max(4, Math.ceil(half));
  if (kinds.length <= 2) return [[], indexes];
  const sets = [...new Set(kinds)].map(kind => indexes.filter(index => kinds[index] === kind)).sort((one, other) => one.length - other.length);
  const lower = sets.reduceRight((row, set) => row.length < half && row.length + set.length <= room ? [...row, ...set] : row, []);
  const upper = sets.flat().filter(index => !lower.includes(index));
  return upper.length && upper.length <= room ? [upper, lower] : [sets.flat().slice(0, half), sets.flat().slice(half)];
}

const marked = (text, isNew) => isNew ? element('mark', {}, text) : text;
const stateRow = (name, ...value) => element('li', {}, shape(['quiet'], name.replaceAll('_', ' ') + ' '), ...value);

// Lists the last few outputs, factoring out their type name if they share one.
function outputRows(outputs, newCount) {
  const last = outputs.slice(-4), name = last[0]?.split(':')[0], isShared = last.every(text => text.startsWith(name + ': '));
  return last.length ? [stateRow((isShared ? 'output ' + name : 'outputs') + (outputs.length > 4 ? ' (last 4)' : '')),
    ...last.map((text, k) => element('li', {class: 'output'}, marked(isShared ? text.slice(name.length + 2) : text, k >= last.length - newCount)))] : [];
}

// Formats a value without the outer brackets or any empty nested maps.
function stateText(value) {
  const text = briefJson(value).replace(/\w+: {}, |(, )?\w+: {}/g, '').replace(/([{ ]): /g, '$1"": ').replace(/^[[{](.*)[\]}]$/, '$1');
  return ['', 'null'].includes(text) ? 'none' : text;
}

// Lists the fields that the card's heading doesn't show, highlighting changes.
function fieldRows(subject, drawn, hiddenFields) {
  const old = new Map(fieldsOf(subject.before ?? subject.view));
  const isInHeading = (name, value) => name === 'leads' ||
    (subject.role ?? '').split(', ').some(text => [plainText(value), name + ' ' + value.text].includes(text));
  return undrawnFields(subject.view, drawn).filter(([name, value]) => !isInHeading(name, value) && !hiddenFields.includes(name)).map(([name, value]) => {
    const text = holdsNodeId(name) && tags.get(stateText(value)) || stateText(value);
    return stateRow(name, marked(subject.isWhole ? text : aroundCitation(text, 160), briefJson(value) !== briefJson(old.get(name))));
  });
}

// Shortens text, dropping its beginning if a value that the violation quotes would otherwise be cut off.
function aroundCitation(text, most) {
  const start = Math.max(-1, ...cited.values.map(value => text.indexOf(value))) - most / 2;
  return clipped(text.length > most && start > 0 ? '…' + text.slice(start) : text, most);
}

function drawingRows(subject, drawn) {
  return drawn.flatMap(({title, rows, ruler}) => rows.filter(row => row.subject === subject).map(({picture, words}) => {
    if (words === 'empty' || words === 'none') return stateRow(title, words);
    return ruler ? element('li', {}, element('span', {class: 'drawing ruler', 'aria-hidden': 'true'}, ...ruler.map(slot => slot.cloneNode(true))), picture)
      : stateRow(title, picture);
  }));
}
