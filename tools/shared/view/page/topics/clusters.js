// The topics (topics.js) of stages 5, 6 and 8.

// The updates in a SWIM message, other than those that every member starts with.
function gossipWords(updates) {
  return updates.filter(({state}) => state.status !== 'alive' || state.incarnation > 0).slice(0, 2)
    .map(({member, state}) => `\nnews: ${tagOf(member)} is ${state.status} (#${state.incarnation})`).join('');
}

const beliefChip = (text, {status, incarnation}) => chip(text, status !== 'alive' ? 'bad' : incarnation ? 'good' : '');

// What a member believes about each of the others. Most are alive with incarnation number 0, which we leave unsaid.
function beliefRows({view: {members}}) {
  const chips = Object.entries(members).map(([id, state]) =>
    beliefChip(tagOf(id) + (state.status !== 'alive' || state.incarnation ? ` ${state.status} #${state.incarnation}` : ''), state));
  return chips.length <= mostBoxes ? [['knows', ...chips]] : null;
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
  fitsAnyRun: true,
  covers: ['members', 'outputs'],
  card(at) {
    if (!at.isTour) return beliefRows(at);
    const suspect = at.run.content[at.run.name.indexOf('Changed')].node, state = at.view.members[suspect];
    return [[suspect === at.id ? 'I am' : tagOf(suspect) + ' is', beliefChip(`${state.status} #${state.incarnation}`, state)]];
  },
  board: () => [['#0 and #1 are incarnation numbers']],
};

topics.transactions = {
  tourWords: {
    Begin: () => 'begin a transaction',
    Prepare: ({write}) => `can you write ${write.key}?`,
    StateReport: ({state}) => state === 'prepared' ? 'I vote yes' : 'I have ' + state,
    AllVotedYes: () => 'writes its decision',
    EnterState: ({state}) => state === 'committed' ? 'commit' : undefined,
    Decided: ({committed}) => committed ? 'committed' : 'aborted',
  },
  hidesRoles: true,
  card(at) {
    if (at.noun === 'coordinator') {
      const voters = at.own('deliver StateReport').filter(({content}) => content.state === 'prepared').map(({peer}) => peer);
      return [['yes votes', ...at.nodes.filter(id => id !== at.id).map(id => chip(tagOf(id), voters.includes(id) ? 'good' : 'vacant'))]];
    }
    const {values, locked} = at.view, hasCommitted = Object.keys(values).length;
    return [['', hasCommitted ? chip('committed', 'large good') : locked.length ? chip('in doubt', 'large busy') : chip('idle', 'large vacant')],
      ['locks', ...locked.length ? locked.map(key => chip('key ' + key, 'bad')) : [chip('none', 'vacant')]]];
  },
  disk(at) {
    const write = at.own('persist Prepare', 'persist AllVotedYes', 'persist Decided').at(-1);
    if (!write) return [['disk', chip('empty', 'vacant')]];
    return [['disk', write.fate === 'in flight' ? chip('writing…', 'busy') : chip(write.name === 'Prepare' ? 'yes vote' : 'commit', 'good')]];
  },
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

// The task that a worker is running, and those that it has finished since it last started.
function workerRows(at) {
  let running = null, finished = [];
  for (const {kind, name, content} of at.own('crash ', 'emit Execute', 'input Executed', 'input Unreachable', 'input Failed')) {
    if (kind === 'crash') finished = [];
    if (name === 'Executed' && running) finished.push(running);
    running = name === 'Execute' ? taskName(content) : null;
  }
  const isReleased = at.own('crash ', 'emit Released').at(-1)?.name === 'Released';
  return [['runs', running ? chip(running, 'busy') : chip('nothing', 'vacant')], ['outputs', ...finished.map(name => chip(name, 'good'))],
    isReleased && ['', chip('released')]];
}

topics.scheduling = {
  timer: {name: 'WorkerTimeout', legend: 'time until a silent worker counts as dead'},
  words: {
    Heartbeat: ({outcome}) => outcome && 'Executed' in outcome ? 'my task is done' : outcome ? undefined : 'I am alive',
    AssignTask: ({what}) => 'run ' + taskName(what) + (what.sources.length ? ',\nreading from ' + [...new Set(what.sources)].map(tagOf).join(', ') : ''),
    StartJob: () => 'start the job',
    Execute: what => 'starts ' + taskName(what),
    Executed: () => 'finish the task',
    WorkerTimeout: ({worker}) => `no word from ${tagOf(worker)}:\npresumed dead`,
  },
  fitsAnyRun: true,
  covers: ['outputs'],
  card(at) {
    if (at.noun === 'worker' || at.own('emit Execute').length) return workerRows(at);
    if (!at.isTour) return null;
    return [['', ...[...taskBoard(at)].filter(([name]) => name.startsWith('map')).map(([name, {worker, stage}]) =>
      chip(`${name}\n${stage ? `${stage} on ${tagOf(worker)}` : 'waiting'}`, 'tile ' + ({runs: 'busy', done: 'good', lost: 'bad'}[stage] ?? 'vacant')))]];
  },
};

const batchName = ({records}) => records.replace('|', '');

// Replays a replica's writes, and returns the batches that its log still has.
function batchesOf(at) {
  return at.own('persist Entry', 'persist Truncation').reduce(
    (batches, {name, content}) => name === 'Entry' ? [...batches, content.batch] : batches.filter(({offset}) => offset < content.end), []);
}

topics.partitions = {
  tourWords: {
    LeaderAndIsr: ({epoch, leader}) => `${tagOf(leader)} leads epoch ${epoch}`,
    OffsetForLeaderEpoch: () => 'how far do our logs agree?',
    EpochEndOffset: ({end}) => `keep ${countOf(end, 'record') || 'nothing'}`,
    Append: ({batch}) => 'append ' + batchName(batch),
    Appended: ({offset}) => `acknowledges offset ${offset}`,
    Fetch: ({end}) => `fetch from offset ${end}`,
    FetchResponse: ({entries}) => entries.map(({batch}) => batchName(batch)).join(', ') || 'nothing new',
    HighWatermarkAdvanced: ({high_watermark: mark}) => `high watermark is ${mark}`,
    Read: ({offset}) => `read from offset ${offset}`,
    Records: ({batches}) => 'returns ' + (batches.map(batchName).join(', ') || 'nothing'),
  },
  hidesRoles: true,
  card(at) {
    const {leader, epoch, high_watermark: mark} = at.view;
    return [leader && ['', chip(`${leader === at.id ? 'leads' : 'follows in'} epoch ${epoch}`)], ['high watermark', chip(mark)],
      ['', ...batchesOf(at).map(batch => batch.offset < mark ? chip('✓ ' + batchName(batch), 'good') : chip(batchName(batch), 'busy'))]];
  },
  board: at => [['in-sync set', ...at.all('input LeaderAndIsr').at(-1)?.content.in_sync.map(id => chip(tagOf(id))) ?? []]],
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
