// The topics (topics.js) of stage 2.

topics.rpc = {
  timer: {name: 'RetryTimeout', legend: 'time until the client retries'},
  words: {
    Call: ({body}) => `make the call ${quoted(body)}`,
    Request: ({sequence, body}) => `request #${sequence}: run ${quoted(body)}`,
    Execute: ({body}) => `handler starts ${quoted(body)}`,
    Executed: ({result}) => `handler returns ${quoted(result)}`,
    Reply: ({sequence, result}) => `reply #${sequence}: ${quoted(result)}`,
    RetryTimeout: ({sequence}) => `no reply: retry #${sequence}`,
    Returned: ({result}) => `call returns ${quoted(result)}`,
  },
  hidesRoles: true,
  card(at) {
    const requests = at.own('send Request', 'deliver Request'), result = at.own('emit Returned', 'input Executed')[0]?.content.result;
    if (at.noun === 'client') {
      return requests.length ? [['call #1', result ? chip('returned ' + quoted(result), 'good') : chip('waiting', 'busy')],
        ['attempts', ...requests.map((request, k) => chip(k + 1))]] : [];
    }
    const executions = at.own('emit Execute').length, lost = at.own('lose Reply');
    return [['executions', chip(executions, 'large'), at.view.executing && chip('running', 'busy')],
      ['duplicates recognized', chip(requests.length - new Set(requests.map(({content}) => content.sequence)).size)],
      result && ['saved result', chip(quoted(result), 'good')],
      lost.length && ['replies lost', ...lost.map(() => chip('✕', 'bad'))]];
  },
};

const timestampOrder = (one, other) => one.time - other.time || one.process - other.process;

topics.ordering = {
  words: {
    Multicast: ({text}) => `multicast ${quoted(text)}`,
    Envelope: ({number, text, timestamp: {time}}) => `#${number}: ${text === null ? 'ack' : quoted(text)}, time ${time}`,
    Delivered: ({text}) => `delivers ${quoted(text)}`,
  },
  card(at) {
    const received = at.own('deliver Envelope'), delivered = at.own('emit Delivered').map(({content}) => content.text);
    const isPastGap = ({peer, content: {number}}) => received.filter(each => each.peer === peer && each.content.number <= number).length < number;
    const accepted = received.filter(each => !isPastGap(each)), held = received.filter(isPastGap);

    const envelopes = [...at.own('send Envelope'), ...accepted].map(({content}) => content).filter(({text}) => text !== null);
    const queue = [...new Map(envelopes.map(({text, timestamp}) => [text, timestamp]))].sort(([, one], [, other]) => timestampOrder(one, other));
    const [, next] = queue.find(([text]) => !delivered.includes(text)) ?? [];
    const heardFrom = id => {
      const latest = accepted.filter(({peer}) => peer === id).map(({content}) => content.timestamp).sort(timestampOrder).at(-1);
      const isBehind = next && (!latest || timestampOrder(latest, next) < 0);
      return chip(latest ? `${tagOf(id)} @${latest.time}` : tagOf(id) + ': none', isBehind ? 'bad' : '');
    };
    const textChip = ([text, {time}]) => delivered.includes(text) ? chip(`✓ ${text} @${time}`, 'good') : chip(`${text} @${time}`, 'busy');
    return [['', ...queue.map(textChip), held.length && chip(held.length + ' held back')],
      ['last heard from'], ['', ...at.nodes.filter(id => id !== at.id).map(heardFrom)]];
  },
  board: () => [['', chip('text @time', 'busy'), chip('✓ delivered', 'good'), chip('blocks delivery', 'bad')]],
};

// What a broadcast depends on, such as "1 from M12".
function dependencyWords({entries}) {
  return Object.entries(entries).filter(([, count]) => count).map(([id, count]) => `${count} from ${tagOf(id)}`).join(', ');
}

topics.causal = {
  words: {
    Broadcast: ({text}) => `broadcast ${quoted(text)}`,
    CausalMessage: ({text, dependencies}) => quoted(text) + (dependencyWords(dependencies) && ',\nneeds ' + dependencyWords(dependencies)),
    Delivered: ({text}) => `delivers ${quoted(text)}`,
  },
  card(at) {
    const delivered = at.own('emit Delivered').map(({content}) => content.text);
    const held = at.own('deliver CausalMessage').map(({content}) => content).filter(({text}) => !delivered.includes(text));
    return [['delivered', ...delivered.map((text, k) => chip(`${k + 1}. ${text}`, 'good'))],
      ...held.slice(0, at.view.held_back).map(({text, dependencies}) => ['held back', chip(`${text}: needs ${dependencyWords(dependencies)}`, 'bad')])];
  },
};

const keyWords = keys => `${keys.length > 1 ? 'keys' : 'key'} ${keys.join(', ')}`;

topics.gossip = {
  timer: {name: 'ExchangeTimeout', legend: 'time until the next exchange'},
  tourWords: {
    Put: ({key}) => `writes key ${key}`,
    ExchangeTimeout: () => 'picks a peer',
    Digest: ({versions}) => 'I have ' + keyWords(Object.keys(versions)),
    Difference: ({newer, wanted}) =>
      [Object.keys(newer).length && 'take ' + keyWords(Object.keys(newer)), wanted.length && 'send me ' + keyWords(wanted)].filter(Boolean).join(';\n'),
    Push: ({entries}) => 'take ' + keyWords(Object.keys(entries)),
  },
  card(at) {
    const keys = at.all('input Put').map(({content}) => content.key), count = Object.keys(at.view.values).length;
    return [[`${count} of ${keys.length} keys`], ['', ...keys.map(key => key in at.view.values ? chip(key, 'good') : chip('', 'vacant'))]];
  },
};
