// Draws the fields of views that the part has declared (docs/VIEW.md). A *subject* is a node at one moment:
// {id, name, view, before}, where `before` is an optional view to compare with. What differs from it is outlined.
//
// Each kind of drawing has two functions. `read(value, how, view, nodes)` turns a field into plain data, or returns
// something falsy if it has the wrong shape. `draw(data, {old, all, how, id, nodes})` returns its text alternative
// followed by its elements. `old` is the data of `before`, and `all` that of every subject, for alignment.

const mostBoxes = 8;
const termHues = [0, 137, 274, 51, 200, 320, 25, 235];

// The log indexes and quoted values in a violation, which the cards must not leave out.
const cited = {indexes: [], values: []};
const isCited = text => cited.values.some(value => text.includes(value));

function cite(violation) {
  cited.indexes = [...violation.matchAll(/\b(?:index|entry|slot|offset) (\d+)/g)].map(([, index]) => Number(index));
  cited.values = (violation.match(/"[^"]*"/g) ?? []).filter(value => value !== '""');
}

// Gives each term its usual hue, or the next free one if an earlier term in the picture has taken that.
function huesOf(terms) {
  const hues = new Map();
  for (const term of [...new Set(terms)].sort((one, other) => one - other)) {
    const choices = termHues.map((unused, k) => termHues[((Number(term) || 1) + k) % termHues.length]);
    hues.set(term, choices.find(hue => ![...hues.values()].includes(hue)) ?? choices[0]);
  }
  return hues;
}

// The first field with this name, at any depth.
function findField(value, name) {
  const fields = value?.fields ?? [];
  return new Map(fields).get(name) ?? fields.map(([, inner]) => findField(inner, name)).find(Boolean);
}

const plainText = value => briefJson(value).replace(/^"|"$/g, '');
const numberIn = (value, name, otherwise) => Number(findField(value, name)?.text ?? otherwise);
const isSameData = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const shape = (classes, ...children) => element('span', {class: classes.filter(Boolean).join(' ')}, ...children);

// Abbreviates text to fit a box: "command 12" becomes "c12", with or without padding.
function abbreviated(text) {
  const short = text.replace(/^(\w)\w+ (\d+)(?: x+)?$/, '$1$2').replace(/^(\D)\1+(\d+)$/, '$1$2');
  return short.length > 5 ? short.slice(0, 4) + '…' : short;
}

const boxLabels = new Map();  // text -> label

// Like abbreviated(), but two texts on a page never get the same label.
function boxLabel(text) {
  if (!boxLabels.has(text)) {
    const taken = new Set(boxLabels.values());
    let label = abbreviated(text);
    for (let number = 2; taken.has(label); ++number) label = text.slice(0, 2) + '…' + number;
    boxLabels.set(text, label);
  }
  return boxLabels.get(text);
}

const logDrawing = {
  // Normalizes indexes to start at 1. A plain number represents opaque entries up to that index.
  read(value, how, view) {
    const first = numberIn(view, how.first, how.base ?? 1) + 1 - (how.base ?? 1);
    const committed = numberIn(view, how.committed, 0);
    if (/^\d{1,15}$/.test(value?.text)) return {first, committed, last: Number(value.text)};
    if (!value?.items) return null;
    const entries = new Map(value.items.map((item, k) => [numberIn(item, how.index, first + k),
      {term: findField(item, how.term)?.text, text: readable(plainText(item.fields ? findField(item, how.text) : item))}]));
    return {first, committed, entries, last: [...entries.keys()].reduce((most, index) => Math.max(most, index), first - 1)};
  },

  entryAt({first, last, committed, entries}, index) {
    const entry = entries ? entries.get(index) : first <= index && index <= last && {};
    if (entry) return {...entry, isCommitted: index <= committed};
    return index < first || (entries && index <= committed) ? {isGone: true, isCommitted: true} : null;
  },

  // Returns the indexes to draw, with 0 for a gap. For long logs, we prioritize what a violation cites,
  // the first conflict, the last entries and the commit indexes.
  columns(logs, {base = 1}) {
    const last = Math.max(0, ...logs.map(log => log.last));
    const hasConflict = index => new Set(logs.map(log => JSON.stringify(log.entries?.get(index))).filter(Boolean)).size > 1;
    const conflicts = logs.map(log => [...log.entries?.keys() ?? []].find(hasConflict));
    const quotedAt = logs.map(log => [...log.entries ?? []].find(([, {text}]) => isCited(`"${text}"`))?.[0]);
    const citedAt = [...cited.indexes.map(index => index + 1 - base), ...quotedAt];
    const wanted = new Set([...citedAt, last, ...conflicts, ...logs.flatMap(log => [log.last, log.committed]),
      ...citedAt.flatMap(index => [index - 1, index + 1]), ...Array.from({length: mostBoxes}, (unused, k) => last - k)].filter(index => index > 0 && index <= last));
    return [...wanted].slice(0, last > mostBoxes ? mostBoxes - 2 : mostBoxes).sort((one, other) => one - other)
      .flatMap((index, k, all) => index > (all[k - 1] ?? 0) + 1 ? [0, index] : [index]);
  },

  ruler(logs, {base = 1}) {
    return this.columns(logs, {base}).map(index => index ? shape(['slot'], index - 1 + base) : shape(['gap'], '…'));
  },

  legend(logs, how) {
    const hasTerms = logs.some(log => log.entries?.values().next().value?.term);
    return [hasTerms && `each box shows its ${how.term}`, logs.some(log => log.committed) && 'a bar means committed',
      logs.some(log => this.entryAt(log, 1)?.isGone) && 'empty boxes are compacted'].filter(Boolean).join('; ');
  },

  draw(log, {old, all, how}) {
    const words = [], columns = this.columns(all, how);
    const hues = huesOf(all.flatMap(each => columns.map(index => each.entries?.get(index)?.term)).filter(Boolean));
    const boxes = columns.map(index => {
      if (!index) return shape(['gap']);
      const entry = this.entryAt(log, index);
      const changed = !isSameData(entry, this.entryAt(old, index)) && 'changed';
      if (!entry) return shape(['slot', changed]);
      const {term = '', text = '', isGone, isCommitted} = entry;
      const box = shape(['slot box', isGone ? 'gone' : 'entry', isCommitted && 'committed', changed, isCited(`"${text}"`) && 'cited'],
        element('b', {}, term), element('small', {}, boxLabel(text)));
      box.style.setProperty('--hue', hues.get(term) ?? termHues[1]);
      box.title = ['index ' + (index - 1 + (how.base ?? 1)), term && how.term + ' ' + term, text,
        isGone ? 'compacted' : isCommitted && 'committed'].filter(Boolean).join(', ');
      words.push(box.title);
      return box;
    });
    return [words.join('; ') || 'empty', ...boxes];
  },
};

// Finds the latest log entry that encodes a subset of `nodes`, in the format of runtime/codec/ (a
// count followed by the ids, four bytes each), and returns the ids.
function encodedMembers(log, nodes) {
  const leaves = (log?.items ?? []).flatMap(entry => partsOf(entry).map(([, {text}]) => text));
  for (const bytes of leaves.filter(text => text?.[0] === '"').map(text => JSON.parse(text)).reverse()) {
    const numberAt = at => [3, 2, 1, 0].reduce((sum, k) => sum * 256 + bytes.charCodeAt(at + k), 0);
    for (let at = 0; at < bytes.length; ++at) {
      const length = numberAt(at) <= nodes.length ? numberAt(at) : 0;
      const ids = Array.from({length}, (unused, k) => numberAt(at + 4 * (k + 1)));
      if (length && ids.every(id => nodes.includes(id))) return ids;
    }
  }
  return null;
}

const membersDrawing = {
  // Returns a list of sets, each consisting of a key and [id, status] pairs.
  read(value, how, view, nodes) {
    const setOf = (key, ids) => ({key, members: ids.map(id => [id, ''])});
    if (how.encoded_in) {
      const ids = encodedMembers(findField(view, how.encoded_in), nodes) ?? (part.isPuzzle && how.in_puzzles);
      return ids && [setOf('', ids.map(idText))];
    }
    if (!value?.fields) return value?.items && [setOf('', value.items.map(plainText))];
    if (!how.status) return value.fields.map(([key, {items = []}]) => setOf(key + ': ', items.map(plainText)));
    return [{key: '', members: value.fields.map(([id, state]) => [id, plainText(findField(state, how.status))])}];
  },

  draw(sets, {old, how}) {
    const quorum = ({length}) => how.majority ? ` majority: ${(length >> 1) + 1} of ${length}` : '';
    const isOld = (key, member) => old.some(set => set.key === key && set.members.some(each => isSameData(each, member)));
    const pill = key => ([id, status]) => {
      const isUnusual = !['', 'alive', 'true'].includes(status);
      return shape(['member', isUnusual && 'unusual', !isOld(key, [id, status]) && 'changed'], isUnusual ? id + ' ' + status.replace('false', 'off') : id);
    };
    if (!sets.some(({members}) => members.length)) return ['none', 'none'];
    return [sets.map(({key, members}) => key + members.map(each => each.join(' ').trim()).join(', ') + quorum(members)).join('; '),
      ...sets.map(({key, members}) => shape(['set'], key, ...members.map(pill(key)), quorum(members)))];
  },
};

const ringDrawing = {
  read(value) {
    const leaves = each => each.items?.flatMap(leaves) ?? each.fields?.map(([key]) => key) ?? [plainText(each)];
    return value && leaves(value);
  },

  draw(points, {old, how: {size = 2 ** 32}, id}) {
    const dot = (at, ...classes) => Object.assign(shape(classes), {title: at, style: `--turn: ${Number(at) / size}turn`});
    return [points.join(', ') || 'empty',
      shape(['circle'], ...points.map(at => dot(at, !old.includes(at) && 'changed')), dot(idText(id), 'own'))];
  },

  legend: () => 'clockwise from 0 at the top; square: the node itself',
};

const queueDrawing = {
  read(value) {
    const length = value?.items?.length ?? Number(value?.text);
    return length >= 0 && {length, texts: Array.from({length: Math.min(length, mostBoxes)}, (unused, k) => plainText(value.items?.[k]))};
  },

  draw({length, texts}, {old}) {
    return [[length + ' queued', ...texts].filter(Boolean).join(', '),
      shape(['tube', length !== old.length && 'changed'], ...texts.map(text => shape(['box entry'], text))), length];
  },
};

const vectorDrawing = {
  read: value => value?.fields && new Map(value.fields.map(([id, count]) => [id, plainText(count)])),

  draw(counts, {old, all, nodes}) {
    const ids = [...new Set([...nodes.map(idText), ...all.flatMap(each => [...each.keys()])])];
    return [ids.map(id => `${counts.get(id) ?? 0} from ${id}`).join(', '), ...ids.map(id =>
      shape(['slot box', counts.get(id) !== old.get(id) && 'changed'], element('small', {}, '#' + id), element('b', {}, counts.get(id) ?? 0)))];
  },
};

const drawings = {log: logDrawing, members: membersDrawing, ring: ringDrawing, queue: queueDrawing, vector: vectorDrawing};

// Draws each declared field for every subject that has it. `nodes` lists all ids in the run.
function drawFields(subjects, nodes) {
  return Object.entries(part.fields).flatMap(([name, how]) => {
    const drawing = drawings[how.as];
    const read = view => view && drawing.read(findField(view, name), how, view, nodes);
    const having = subjects.map(subject => ({subject, data: read(subject.view)})).filter(({data}) => data);
    const all = having.map(({data}) => data);
    const rows = having.map(({subject, data}) => {
      const [words, ...shapes] = drawing.draw(data, {old: read(subject.before) || data, all, how, id: subject.id, nodes});
      return {subject, words, picture: element('span', {class: 'drawing', role: 'img', 'aria-label': words}, ...shapes)};
    });
    return rows.length ? [{title: how.title ?? name, rows, covers: [name, how.first, how.committed],
      ruler: drawing.ruler?.(all, how), legend: drawing.legend?.(all, how) ?? ''}] : [];
  });
}

// The fields of a view that none of these drawn fields covers.
function undrawnFields(view, drawn) {
  return fieldsOf(view).filter(([name]) => !drawn.some(({covers}) => covers.includes(name)));
}

// Lays out a drawn field as a table with one row per subject.
function fieldTable({title, rows, ruler, legend}) {
  const row = (name, ...cell) => element('tr', {}, element('th', {scope: 'row'}, name), element('td', {}, ...cell));
  return element('table', {class: 'drawn'},
    element('caption', {}, element('b', {}, title), ' ', element('small', {class: 'quiet'}, legend)),
    ruler ? row('index', shape(['drawing quiet'], ...ruler.length ? ruler : ['no entries yet'])) : '',
    ...rows.map(({subject, picture}) => row(subject.name, picture)));
}
