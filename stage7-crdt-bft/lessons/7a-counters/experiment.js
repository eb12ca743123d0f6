// The festival's three gates. The reader counts visitors and plays the network.
const settings = {rule: 'add the numbers'};
const opening = [{phone: 'Ann', visitors: 5}, {phone: 'Bob', visitors: 3}, {from: 'Ann', to: 'Bob'}];
let steps = [...opening];

const centers = {Ann: [180, 46], Bob: [62, 196], Cem: [298, 196]};
const stateText = state => Array.isArray(state) ? `(${state.join(', ')})` : String(state);

// `known` is the number of visitors whose news has reached the phone, which is what it ought to display.
function drawPhone(phone, state, value, known) {
  const [x, y] = centers[phone], style = value === known ? 'green' : 'red';
  const note = value !== known ? `should be ${known}` : Array.isArray(state) ? stateText(state) : '';
  return [box(x - 56, y - 40, 112, 80, `hollow ${style}`), text(x, y - 25, phone), text(x, y, value, 'large'), text(x, y + 25, note, style)];
}

function drawMessage({from, to, state}, isCopy) {
  const [x, y] = [0, 1].map(axis => (centers[from][axis] + centers[to][axis]) / 2), isLevel = centers[from][1] === centers[to][1];
  const words = (isCopy ? 'old copy: ' : '') + stateText(state);
  const label = isLevel ? text(x, y - 16, words, 'blue') : x < 180 ? text(x - 14, y - 12, words, 'blue end') : text(x + 14, y - 12, words, 'blue start');
  return [arrow(centers[from], centers[to], isLevel ? 60 : 56, isCopy ? 'blue dashed' : 'blue'), label];
}

function draw() {
  const rule = rules[settings.rule], {states, messages} = replay(steps, rule), exact = replay(steps, growOnlyCounter).states;
  const shown = phone => rule.value(states[phone]), known = phone => growOnlyCounter.value(exact[phone]);
  const total = steps.reduce((sum, {visitors = 0}) => sum + visitors, 0), last = steps.at(-1);

  const report = phone => `${phone} shows ${shown(phone)}${shown(phone) === known(phone) ? '' : ` instead of ${known(phone)}`}`;
  const hasConverged = phones.every(phone => shown(phone) === total && known(phone) === total);
  return {
    shapes: [
      text(2, 18, 'visitors', 'start'), text(2, 42, total, 'start large'),
      last.phone ? [] : drawMessage(messages.at(-1), 'repeats' in last),
      phones.map(phone => drawPhone(phone, states[phone], shown(phone), known(phone))),
    ],
    summary: `${total} visitors have entered. ${hasConverged ? 'All three phones show that number' : phones.map(report).join(', ')}.`,
  };
}

const panel = new Panel({
  title: 'Three replicas of a counter', height: 240, settings, draw,
  controls: [choices('radio', 'rule', 'Merge rule', Object.keys(rules))],
});
for (const from of phones) {
  panel.addButton(`${from} +1`, () => steps.push({phone: from, visitors: 1}));
  for (const to of phones.filter(phone => phone !== from)) panel.addButton(`${from} → ${to}`, () => steps.push({from, to}));
  panel.startRow();
}
panel.addButton('Duplicate the first message', () => steps.push({repeats: 0}));
panel.addButton('Restart', () => { steps = [...opening]; });
