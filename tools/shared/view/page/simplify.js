// Graders choose awkward ids and pad their commands, to catch solutions that rely on neither. Such details rarely help
// to explain a failure, so its page replaces them consistently, says that it has, and links to the exact run.

const exactQuery = '?exact';
const paddedText = /"([^"\\]*\d) x+(?=\\?")/g;  // as in "command 3 xxxxx", up to the closing quote
const mostSimpleId = 99;

// Takes the data of a run (data.js), and returns a copy in which `events` is the simplified trace and `simplifications`
// describes the changes. The exports remain exact.
function simplified(data) {
  const trace = data.exports.jsonl.text, head = JSON.parse(trace.slice(0, trace.indexOf('\n')));
  if (!head.violation || !topic().fitsAnyRun || location.search === exactQuery) return data;

  const aliases = aliasesOf([...head.nodes, ...head.clients ?? []]), dropsPadding = isPaddingIrrelevant(trace, head.violation);
  const aliasOf = id => aliases.get(Number(id)) ?? id;
  const rewrite = text => (dropsPadding ? text.replace(paddedText, '"$1') : text)
    .replace(/(?<=[:,[] ?)"(0x[0-9a-f]{8})"(?!:)/g, (all, id) => aliases.get(Number(id)) ?? all)
    .replace(/\b0x[0-9a-f]{8}\b/g, aliasOf)
    .replace(/(?<="(?:node|peer)":)\d+|(?<="(?:nodes|clients)":\[[\d,]*)\d+/g, aliasOf);
  const renamed = spans => spans?.map(([node, ...rest]) => [aliasOf(node), ...rest]);

  return {...data, events: rewrite(trace), words: data.words.map(rewrite), labels: data.labels.map(rewrite),
    outages: renamed(data.outages), roles: renamed(data.roles), timers: renamed(data.timers),
    simplifications: [...[...aliases].map(([id, alias]) => `node ${alias} stands for ${idText(id)}`),
      ...dropsPadding ? ['values lose their padding of x’s'] : []]};
}

// Numbers the ids that reports print in hexadecimal, in the same order, after the simple ones.
function aliasesOf(ids) {
  const aliases = new Map();
  let next = Math.max(0, ...ids.filter(id => id <= mostSimpleId));
  for (const id of [...new Set(ids)].filter(each => idText(each) !== String(each)).sort((one, other) => one - other)) {
    do ++next; while (ids.includes(next));
    aliases.set(id, next);
  }
  return aliases;
}

// Padding matters if the failure is about sizes, or if two values differ in nothing else.
function isPaddingIrrelevant(trace, violation) {
  const values = new Map([...trace.matchAll(paddedText)].map(([padded, plain]) => [padded, plain]));
  const plain = new Set(values.values());
  return values.size > 0 && plain.size === values.size && !/bytes/.test(violation) && ![...plain].some(text => trace.includes(`"${text}"`));
}
