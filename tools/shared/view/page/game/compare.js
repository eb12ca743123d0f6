// Shows where the correct protocol diverges from the buggy one under the same moves.

const sideNames = ['with the mistake', 'correct'];

// Given both games and their turns (buggy first), shows the first two moves whose effects differ
// and the first move that is no longer possible.
function comparisonOf(games, [wrong, right]) {
  const seen = new Set();  // report a persistent difference just once
  const moves = right.map((turn, k) => {
    const sides = [wrong[k], turn].map((each, side) => ({game: games[side], ...each}));
    const tables = [...stateDifferences(sides), ...effectDifferences(sides)]
      .filter(table => seen.size < seen.add(turn.move.index + table.outerHTML).size);
    return tables.length && [element('h2', {}, `Move ${k + 1}: ${eventText(turn)}`), element('div', {class: 'sides'}, ...tables)];
  });
  const next = wrong[right.length];
  return [...moves.filter(Boolean).slice(0, 2).flat(),
    next ? element('p', {}, `Move ${right.length + 1} is no longer possible: ${eventText(next)}.`) : ''];
}

const eventText = ({entries: [{words}]}) => briefSentence(words, '');

function sideTable(title, texts) {
  return fieldTable({title, legend: '', rows: texts.map((text, side) => ({subject: {name: sideNames[side]}, picture: marked(text, side)}))});
}

// The innermost fields in which two values differ, each as [name, one, other].
function differingFields(name, one, other) {
  if (briefJson(one) === briefJson(other)) return [];
  if (!partsOf(one).length || !partsOf(other).length) return [[name, ...[one, other].map(value => briefJson(value) || 'none')]];
  const [left, right] = [one, other].map(value => new Map(partsOf(value)));
  return [...new Set([...left.keys(), ...right.keys()])].flatMap(key => differingFields(name ? name + '.' + key : key, left.get(key), right.get(key)));
}

function stateDifferences(sides) {
  const [{game: {ids}, move: {index}}] = sides;
  const views = sides.map(({game, position}) => viewIn(game, position, index));
  const drawn = drawFields(views.map((view, side) => ({id: ids[index], name: sideNames[side], view, before: views[1 - side]})), ids);
  return [...drawn.filter(({rows}) => rows[0].words !== rows[1]?.words).map(fieldTable),
    ...differingFields('', ...views.map(view => ({fields: undrawnFields(view, drawn)}))).map(([name, ...texts]) => sideTable(name, texts))];
}

// Pairs the effects by what they do, and compares their contents. Disk writes matter only if nodes can crash.
function effectDifferences(sides) {
  const [wrong, right] = sides.map(({game, entries}) => new Map(entries.slice(1)
    .filter(entry => 'message' in entry ? !game.isHidden(entry) : entry.kind !== 'durable' || game.hasCrashes)
    .map(({words, content}) => [withNames(words.replace(/^node \S+ |{.*}/g, '')), parseJson(content || '{}')])));
  const tables = [...new Set([...wrong.keys(), ...right.keys()])].flatMap(act => {
    if (wrong.has(act) !== right.has(act)) return [sideTable(act, [wrong, right].map(side => side.has(act) ? 'yes' : 'no'))];
    const fields = differingFields('', wrong.get(act), right.get(act));
    return fields.length ? [sideTable(act, [1, 2].map(side => fields.map(field => field[0] + ' ' + field[side]).join(', ')))] : [];
  });
  const orders = [wrong, right].map(side => [...side.keys()].join(', then '));
  return tables.length || orders[0] === orders[1] ? tables : [sideTable('the order of effects', orders)];
}
