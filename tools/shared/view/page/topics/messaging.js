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

topics.ordering = {
  words: {
    Multicast: ({text}) => `multicast ${quoted(text)}`,
    Envelope: ({number, text, timestamp: {time}}) => `#${number}: ${text === null ? 'ack' : quoted(text)}, time ${time}`,
    Delivered: ({text}) => `delivers ${quoted(text)}`,
  },
  card(at) {
    const delivered = at.own('emit Delivered').map(({content}) => content.text), received = at.own('deliver Envelope');
    const waiting = at.own('input Multicast', 'deliver Envelope').map(({content}) => content.text).filter(text => text && !delivered.includes(text));
    const isPastGap = ({peer, content: {number}}) => received.filter(each => each.peer === peer && each.content.number <= number).length < number;
    const held = received.filter(isPastGap);
    return [['waiting', ...waiting.map(text => chip(text, 'busy'))],
      held.length && ['held back', chip(held.map(({content}) => '#' + content.number).join(' '), 'bad')],
      ['delivered', ...delivered.map((text, k) => chip(`${k + 1}. ${text}`, 'good'))]];
  },
};
