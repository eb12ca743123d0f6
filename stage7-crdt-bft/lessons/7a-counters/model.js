// The three phones behind this lesson's experiment. We replay one history of steps under any rule for merging.
const phones = ['Ann', 'Bob', 'Cem'];

const singleNumber = {initial: 0, increment: (state, phone, by) => state + by, value: state => state};
const growOnlyCounter = {
  initial: phones.map(() => 0),
  increment: (counts, phone, by) => counts.map((count, i) => phones[i] === phone ? count + by : count),
  value: counts => counts.reduce((sum, count) => sum + count),
  merge: (mine, theirs) => mine.map((count, i) => Math.max(count, theirs[i])),
};
const rules = {
  'add the numbers': {...singleNumber, merge: (mine, theirs) => mine + theirs},
  'take the larger number': {...singleNumber, merge: Math.max},
  'one count for each replica': growOnlyCounter,
};

// Returns each phone's state, and the messages {from, to, state} in the order of their delivery. A step is one of:
//
//   {phone, visitors}   the phone counts this many visitors
//   {from, to}          one phone sends its state, which the other merges
//   {repeats}           the network delivers another copy of the message with this index
function replay(history, rule) {
  const states = Object.fromEntries(phones.map(phone => [phone, rule.initial])), messages = [];
  for (const {phone, visitors, from, to, repeats} of history) {
    if (phone) {
      states[phone] = rule.increment(states[phone], phone, visitors);
      continue;
    }

    const message = from ? {from, to, state: states[from]} : messages[repeats];
    states[message.to] = rule.merge(states[message.to], message.state);
    messages.push(message);
  }
  return {states, messages};
}
