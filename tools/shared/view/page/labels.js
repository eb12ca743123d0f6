// Display names and short labels for nodes and messages.

// Settings for the current part: drawings.json (docs/VIEW.md) and, in a tour or puzzle, the part id
// and the URLs of all lessons.
const part = {names: {}, fields: {}};

function declare(drawings, id = '', lessons = []) {
  Object.assign(part, drawings, {id, lessons});
}

const topics = {};  // by name; see topics/topics.js
const topic = () => topics[part.topic] ?? {};

const nouns = new Map();  // idText(id) -> a noun such as "server"

// Takes [id, class name] pairs. Ordinary traces skip this, to match "node" in ./lab replay.
function nameNodes(nodes) {
  for (const [id, className] of nodes) nouns.set(idText(id), part.names[id] ?? part.names[className] ?? part.names['*']);
}

// Replaces, for example, every "node 21" with "server 21".
function withNames(text) {
  return text.replace(/\bnode (\w+)/g, (all, id) => (nouns.get(id) ?? 'node') + ' ' + id);
}

function nodeName(id) {
  return withNames('node ' + idText(id));
}

// The scene prefixes each id with the initial of its noun, as the Raft paper does. Unlike "2", the tag "S2" can't be
// mistaken for a term, yet it is still recognizable as the "server 2" of a report.
const tags = new Map();  // idText(id) -> tag
const tagOf = id => tags.get(idText(id)) ?? idText(id);
const holdsNodeId = field => /^(voted_for|leader|primary|coordinator|worker|target|prober|member|process|node)$/.test(field);

function tagNodes(ids) {
  const commonNoun = Object.keys(part.names).length === 1 && part.names['*'] || 'node';
  for (const id of ids.map(idText).filter(text => /^\d+$/.test(text))) {
    tags.set(id, (nouns.get(id) || commonNoun).split(' ').at(-1)[0].toUpperCase() + id);
  }
}

// Turns "nodes 4 and 9" into "S4 and S9", and "worker 3" into "worker W3".
function withTags(text) {
  return text.replace(/\b([a-z]+) ((?<=s )\d+(?:, \d+)* (?:and|or|to) \d+|\d+)\b/gi, (all, word, list) => {
    const ids = list.match(/\d+/g), tagged = list.replace(/\d+/g, tagOf);
    if (!ids.every(id => tags.has(id))) return all;
    if (/^nodes?$/i.test(word)) return tagged;
    return ids.every(id => ['', 's', 'es'].some(ending => nouns.get(id) + ending === word.toLowerCase())) ? word + ' ' + tagged : all;
  });
}

// A link to a part's lesson, or to a rule such as "4b.5". Plain text if this tree doesn't have the lesson.
function lessonLink(target, text = target) {
  const address = part.lessons.find(each => each.includes(`/lessons/${target.slice(0, 2)}-`));
  return address ? element('a', {href: address + (target.includes('.') ? '#' + target : '')}, text) : text;
}

function backLink() {
  return part.id && element('small', {}, lessonLink(part.id, 'Back to Octet’s lesson ' + part.id));
}

function withRuleLinks(text) {
  return text.split(/\b(\d[a-z]\.\d+)/).map((piece, k) => k % 2 ? lessonLink(piece) : piece);
}

// Splits 'Vote {term: 1}' into its name and its content, which is missing if the label has none or is truncated.
function splitLabel(label) {
  const [name] = label.split(' {');
  try {
    return {name, content: parseJson(label.slice(name.length))};
  } catch {
    return {name};
  }
}

// Flattens a value into phrases such as 'term 1', 'granted', '"x=1"', '3 entries' or a variant's
// type.
function phrasesOf(value, name = '') {
  const phrases = /^[A-Z]/.test(name) ? [{text: name}] : [];
  if (value.items?.length > 2 && value.items[0].fields) return [{text: value.items.length + ' ' + name}];
  if (value.fields && !/^\d/.test(value.fields[0]?.[0])) return [...phrases, ...value.fields.flatMap(([inner, each]) => phrasesOf(each, inner))];
  if (value.items?.some(({text}) => !/^\d/.test(text))) return value.items.flatMap(item => phrasesOf(item, name));
  const text = briefJson(value);
  if (['""', '[]', 'null'].includes(text)) return [];
  if (text === 'true' || text === 'false') return [{text: text === 'true' ? name : name + ' false'}];
  if (holdsNodeId(name) && tags.has(text)) return [{text: name + ' ' + tagOf(text), isNumeric: true}];
  const isNumeric = /^([^"]|"0x|"[\d.]+[nuµm]?s"$)/.test(text);  // large ids and durations are strings
  return [{text: isNumeric ? name + ' ' + text.replaceAll('"', '') : readable(text), isNumeric}];
}

const binaryPlaceholder = 'bytes';

// Replaces binary data with a placeholder.
function readable(text) {
  return text.includes('\\u00') ? binaryPlaceholder : text;
}

// Summarizes a label, as in 'AppendEntries: term 3, "x=1"…'. For long content, we retain the first
// value, a few strings and flags, and one value that distinguishes it from each label in `rivals`.
function shortLabel(label, rivals = []) {
  const {name, content} = splitLabel(label);
  const all = content ? phrasesOf(content) : [];
  const legible = all.filter(({text}) => text !== binaryPlaceholder), isShort = legible.map(({text}) => text).join('').length <= 30;
  const kept = isShort ? legible : legible.filter(({isNumeric}, k) => k === 0 || !isNumeric).slice(0, 4);
  for (const rival of rivals.filter(other => shortLabel(other) === shortLabel(label)).map(splitLabel)) {
    const theirs = rival.content ? phrasesOf(rival.content) : [];
    kept.push(all.find(({text}, k) => text !== theirs[k]?.text));
  }
  const texts = all.filter(phrase => kept.includes(phrase)).map(({text}) => text);
  return name + (texts.length ? ': ' + texts.join(', ') : '') + (texts.length < all.length ? '…' : '');
}

const clipped = (text, most) => text.length > most ? text.slice(0, most - 1) + '…' : text;

// Summarizes a label in about `room` characters for the scene, omitting random ids and binary data.
function gistOf(label, room) {
  const {name, content} = splitLabel(label);
  const all = (content ? phrasesOf(content) : []).filter(({text}) => !/\d{9}|^bytes|^".*\\/.test(text));
  const kept = [];
  const text = () => name + (kept.length ? ': ' : '') + all.filter(each => kept.includes(each)).map(each => each.text).join(', ');
  for (const phrase of new Set([...all.slice(0, 1), ...all.filter(({isNumeric}) => !isNumeric), ...all.length <= 4 ? all : []])) {
    if (text().length + phrase.text.length + 2 > room) break;
    if (!kept.some(each => each.text === phrase.text)) kept.push(phrase);
  }
  return clipped(text(), room) + (kept.length && kept.length < all.length ? '…' : '');
}

// Returns an event's description with the content summarized.
function briefSentence(words, label) {
  return withNames(words.replace(/^(.+? \d\w*) its/, "$1's")
    .replace(/{.*}/, () => shortLabel(label).slice(splitLabel(label).name.length).replace(/^: (.*)/, ' ($1)')));
}

// Announces `text` to screen readers.
function announce(text) {
  document.getElementById('status').textContent = text;
}
