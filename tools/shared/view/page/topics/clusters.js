// The topics (topics.js) of stages 5, 6 and 8.

// The updates in a SWIM message, other than those that every member starts with.
function gossipWords(updates) {
  return updates.filter(({state}) => state.status !== 'alive' || state.incarnation > 0).slice(0, 2)
    .map(({member, state}) => `\nnews: ${tagOf(member)} is ${state.status} (#${state.incarnation})`).join('');
}

topics.swim = {
  timer: {name: 'PeriodTimeout', legend: 'time until the next probe'},
  words: {
    Ping: ({probe, updates}) => `are you there, ${tagOf(probe.target)}?` + gossipWords(updates),
    PingRequest: ({probe}) => `ping ${tagOf(probe.target)} for me`,
    Ack: ({probe, updates}) => `${tagOf(probe.target)} is here` + gossipWords(updates),
    Changed: ({node, status}) => `marks ${tagOf(node)} as ${status}`,
  },
  hidesRoles: true,
  card(at) {
    const suspect = at.run.content[at.run.name.indexOf('Changed')].node, {status, incarnation} = at.view.members[suspect];
    return [[suspect === at.id ? 'I am' : tagOf(suspect) + ' is', chip(`${status} #${incarnation}`, status !== 'alive' ? 'bad' : incarnation ? 'good' : '')]];
  },
  board: () => [['#0 and #1 are incarnation numbers']],
};

const taskName = ({task}) => task.phase + ' ' + task.number;

// Replays what the coordinator has heard, and returns each task's worker and stage by name.
function taskBoard(at) {
  const tasks = new Map();
  for (const {name, peer, content} of at.own('input StartJob', 'send AssignTask', 'deliver Heartbeat', 'fire WorkerTimeout')) {
    if (name === 'StartJob') content.splits.forEach((split, number) => tasks.set('map ' + number, {}));
    if (name === 'AssignTask') tasks.set(taskName(content.what), {worker: peer, attempt: content.attempt, stage: 'runs'});
    for (const task of tasks.values()) {
      if (name === 'Heartbeat' && content.outcome && task.attempt === content.attempt) task.stage = 'done';
      if (name === 'WorkerTimeout' && task.worker === content.worker) task.stage = 'lost';
    }
  }
  return tasks;
}

topics.scheduling = {
  timer: {name: 'WorkerTimeout', legend: 'time until a silent worker counts as dead'},
  words: {
    Heartbeat: ({outcome}) => outcome && 'Executed' in outcome ? 'my task is done' : outcome ? undefined : 'I am alive',
    AssignTask: ({what}) => 'run ' + taskName(what) + (what.sources.length ? ',\nreading from ' + [...new Set(what.sources)].map(tagOf).join(', ') : ''),
    Execute: what => 'starts ' + taskName(what),
    WorkerTimeout: ({worker}) => `no word from ${tagOf(worker)}:\npresumed dead`,
  },
  card(at) {
    if (at.noun === 'coordinator') {
      return [['', ...[...taskBoard(at)].filter(([name]) => name.startsWith('map')).map(([name, {worker, stage}]) =>
        chip(`${name}\n${stage ? `${stage} on ${tagOf(worker)}` : 'waiting'}`, 'tile ' + ({runs: 'busy', done: 'good', lost: 'bad'}[stage] ?? 'vacant')))]];
    }
    const started = at.own('emit Execute').map(({content}) => taskName(content)), done = at.own('input Executed').length;
    return [['runs', started[done] ? chip(started[done], 'busy') : chip('nothing', 'vacant')], ['outputs', ...started.slice(0, done).map(name => chip(name, 'good'))]];
  },
};

const purchaseWords = ({Buy: {seat, order}}) => `order ${order}: buy seat ${seat}`;
const claimWords = claim => claim.replace(/(\d+) (\d+) /g, 'seat $1: order $2');
const storeCallWords = operation => 'Append' in operation ? 'claim ' + claimWords(operation.Append.value) : 'who claimed first?';
const storeResultWords = result => 'Value' in result ? 'first claim on ' + claimWords(result.Value.value) : resultWords(result);

topics['box office'] = {
  tourWords: {
    Request: ({operation}) => 'Buy' in operation ? purchaseWords(operation) : storeCallWords(operation),
    Forward: ({request}) => purchaseWords(request.operation),
    Work: () => 'admits the order',
    Call: ({operation}) => storeCallWords(operation),
    AppendEntries: () => 'replicate',
    AppendReply: ({success}) => success ? 'replicated' : 'rejected',
    Reply: reply => storeResultWords(('response' in reply ? reply.response : reply).result),
    Done: ({result}) => storeResultWords(result),
    Charge: ({order}) => `charge order ${order}, only once`,
    Charged: () => 'paid',
    Response: ({result}) => resultWords(result),
  },
  hidesRoles: true,
  outsiders: {customer: 'user', 'payment provider': '$'},
  rows: [['customer', 2, 12, 'payment provider'], [33, 32, 31, 30]],
  peerOf({kind, name}, at) {
    if (kind === 'input' && ['Call', 'Done'].includes(name)) return at.all('emit ' + name).at(-1).node;
    return {Request: 'customer', Response: 'customer', Charge: 'payment provider', Charged: 'payment provider'}[name];
  },
  card(at) {
    const count = pattern => at.all(pattern).length;
    const step = (text, isBegun, isDone) => ['', isDone ? chip('✓ ' + text, 'good') : chip(text, isBegun ? 'busy' : 'vacant')];
    const answers = count('input Done'), [claim] = Object.values(at.view?.values ?? {});
    return {
      customer: [step('ticket', count('input Request'), count('emit Response'))],
      gateway: [['open requests', chip(at.view?.open_requests)]],
      server: [step('claim', count('emit Call'), answers), step('verify', answers, answers > 1), step('charge', answers > 1, count('input Charged'))],
      'payment provider': [['charges', chip(count('input Charged'))]],
      replica: [['', claim ? chip(claimWords(claim), 'good') : at.view?.log?.last_index > at.view?.applied && chip('claim is in the log', 'busy')]],
    }[at.noun] ?? [];
  },
};
