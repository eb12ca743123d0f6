// The topics (topics.js) of stage 2.

// A client's latest calls, each with its outcome and the number of requests that it took.
function callRows(at) {
  const outcomes = at.own('emit Returned', 'emit NotExecuted', 'emit Unknown', 'crash '), requests = at.own('send Request');
  return latest(at.own('input Call'), 2, ({content}) => content.body).flatMap(({i, content: {tag, body}}) => {
    const end = outcomes.find(each => each.i > i && (each.kind === 'crash' || each.content.tag === tag));
    const state = !end ? chip('waiting', 'busy') : end.name === 'Returned' ? chip('returned ' + quoted(end.content.result), 'good')
      : chip({NotExecuted: 'not executed', Unknown: 'outcome unknown'}[end.name] ?? 'lost in a crash', 'bad');
    const attempts = ifFieldsMatch(() => requests.filter(each => each.i > i && !(each.i > end?.i) && each.content.body === body).length);
    const counted = attempts > mostBoxes ? [chip(attempts)] : Array.from({length: attempts}, (unused, k) => chip(k + 1));
    return [[quoted(body), state], attempts && ['attempts', ...counted]];
  });
}

// How often a server's handler has started on each of the latest calls. Different calls can have the same body.
function executionRows(at) {
  const started = at.own('emit Execute'), calls = at.all('input Call'), ends = at.own('input Executed', 'crash ');
  const isRunning = ({i, content}) => !ends.some(end => end.i > i && (end.kind === 'crash' || end.content.ticket === content.ticket));
  const bodies = latest([...new Set(started.map(({content}) => content.body).reverse())].reverse(), 2, body => body);
  if (!bodies.length) return [['executions', chip(0, 'large')]];
  return bodies.map(body => {
    const [executions, made] = [started, calls].map(events => events.filter(({content}) => content.body === body));
    return ['executions of ' + quoted(body), chip(executions.length, made.length && executions.length > made.length ? 'large bad' : 'large'),
      executions.some(isRunning) && chip('running', 'busy')];
  });
}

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
  fitsAnyRun: true,
  covers: ['outputs', 'open', 'executing'],
  card(at) {
    if (at.noun === 'client' || at.own('input Call').length) return callRows(at);
    if (at.noun !== 'server' && !at.own('emit Execute').length) return null;
    if (!at.isTour) return executionRows(at);

    const requests = at.own('deliver Request'), result = at.own('input Executed')[0]?.content.result, lost = at.own('lose Reply');
    return [...executionRows(at),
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
