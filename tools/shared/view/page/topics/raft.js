// The topics (topics.js) of consensus: Raft, its key-value store, and Paxos.

function operationWords(operation) {
  const [kind, fields] = variantOf(operation);
  if (kind === 'Get') return 'read ' + fields.key;
  return {Put: `set ${fields.key} to ${quoted(fields.value)}`, Append: `append ${quoted(fields.value)} to ${fields.key}`}[kind] ?? kind;
}

function resultWords(result) {
  const [kind, fields] = variantOf(result);
  return ['Found', 'Value'].includes(kind) ? 'it is ' + quoted(fields.value) : kind.replace(/\B[A-Z]/g, ' $&').toLowerCase();
}

// Describes an AppendEntries.
function entriesWords({term, prev_log_index: previous, entries: {length}}) {
  return length ? `store ${length > 1 ? `entries ${previous + 1}–` : 'entry '}${previous + length}` : 'heartbeat, term ' + term;
}

// The votes that a candidate or leader has received, if the run includes its election and uses our messages for it.
function tallyRows(at) {
  const {role, term} = at.view;
  return ifFieldsMatch(() => {
    if (role === 'follower' || !at.own('send RequestVote').some(({content}) => content.term === term)) return null;
    if (role === 'leader' && !at.own('deliver VoteReply').length) return null;
    const granted = at.own('deliver VoteReply').filter(({content}) => content.granted && content.term === term);
    const voters = [...new Set([at.id, ...granted.map(({peer}) => peer)])];
    return [[`${voters.length} of ${at.nodes.length} votes`], ['', ...tally(voters, at.nodes.length)]];
  });
}

const voteChip = (id, look) => id ? chip('voted for ' + tagOf(id), look) : chip('no vote', 'vacant');
const voteRow = ({view}) => 'voted_for' in view && ['', voteChip(view.voted_for)];  // a puzzle may hide the field
const voteRows = at => at.view.voted_for === at.id && tallyRows(at) || [voteRow(at)];
const hasCommand = (view, command) => Boolean(view?.log.some(entry => entry.command === command));

// The latest commands that a server has appended as leader, and that are no longer in its log.
function overwrittenRow(at) {
  const refused = new Set(at.own('emit NotLeader').map(({cause}) => cause));
  const gone = at.own('input Propose').filter(({i, content}) => !refused.has(i) && !hasCommand(at.view, content.command))
    .slice(-mostBoxes).filter(({i, content}) => hasCommand(at.viewOf(at.id, i), content.command));
  return gone.length && ['overwritten', ...gone.map(({content}) => chip(boxLabel(content.command), 'bad'))];
}

// Shows how far some commands have come: those that a violation quotes, or else the leaders' latest.
function replicationRows(at) {
  const views = at.nodes.map(id => at.viewOf(id)), isAnyDown = !views.every(Boolean);
  const firstOf = view => view.first ?? 1;
  const commandsOf = view => view.log.map((entry, k) => ({entry, index: firstOf(view) + k, term: view.term})).filter(({entry}) => entry.command);
  const leaders = views.filter(view => view?.role === 'leader');
  const quotedOnes = views.filter(Boolean).flatMap(commandsOf).filter(({entry}) => isCited(`"${entry.command}"`));
  const wanted = quotedOnes.length ? quotedOnes : leaders.flatMap(view => commandsOf(view).slice(leaders.length > 1 ? -1 : -2));

  return [...new Map(wanted.map(each => [JSON.stringify([each.index, each.entry]), each])).values()].map(({entry, index, term}) => {
    const holds = view => view && isSameData(view.log[index - firstOf(view)], entry);
    const holders = at.nodes.filter((id, k) => holds(views[k])), hasMajority = 2 * holders.length > at.nodes.length;
    const committers = at.nodes.filter((id, k) => holds(views[k]) && views[k].commit_index >= index);
    const obstacle = !hasMajority && !isAnyDown ? 'no majority' : at.isTour && entry.term === term ? 'awaiting replies' : 'not committed';
    return [boxLabel(entry.command) + ' is on', ...tally(holders, at.nodes.length),
      !committers.length ? chip(obstacle, 'vacant') : hasMajority || isAnyDown ? chip('committed', 'good')
        : chip(`no majority, yet ${tagOf(committers[0])} has committed it`, 'bad')];
  });
}

topics.raft = {
  timer: {name: 'ElectionTimeout', legend: 'election timer'},
  words: {
    ElectionTimeout: () => 'election timeout',
    RequestVote: ({term}) => `vote for me in term ${term}?`,
    VoteReply: ({term, granted}) => `${granted ? 'you have my vote' : 'no vote for you'} in term ${term}`,
    AppendEntries: entriesWords,
    AppendReply: ({term, success}) => success ? 'accepted' : `rejected; my term is ${term}`,
    Propose: ({command}) => `propose ${quoted(command)}`,
    NotLeader: () => 'not the leader',
    Committed: ({index}) => `entry ${index} is committed`,
  },
};

topics.election = {
  ...topics.raft,
  words: {...topics.raft.words, AppendEntries: ({term}) => 'heartbeat, term ' + term},
  fitsAnyRun: true,
  covers: ['voted_for', 'log', 'first', 'commit_index'],
  card: voteRows,
};

topics.replication = {
  ...topics.raft,
  tourWords: {
    ...topics.raft.words,
    AppendEntries: ({entries}) => entries.length ? 'store ' + entries.map(({command}) => abbreviated(command)).join(', ') : 'heartbeat',
    Committed: ({command}) => 'applies ' + abbreviated(command),
  },
  keepsLog: true,
  fitsAnyRun: true,
  covers: ['voted_for', 'outputs'],
  card: at => at.isTour ? [] : [...at.view.role === 'candidate' ? voteRows(at) : [voteRow(at)], overwrittenRow(at)],
  board: replicationRows,
};

topics.persistence = {
  ...topics.raft,
  fitsAnyRun: true,
  covers: ['voted_for', 'outputs'],
  card: at => [...tallyRows(at) ?? [], ['memory', voteChip(at.view.voted_for)]],
  disk(at) {
    const writes = at.own('persist TermAndVote');
    if (!at.isTour && (!writes.length || at.own('disk ').length)) return null;
    return [['disk', writes.at(-1)?.fate === 'in flight' ? chip('still writing…', 'busy')
      : voteChip(writes.findLast(({fate}) => fate === 'durable')?.content.voted_for, 'good')]];
  },
};

// A client's latest calls, each with its outcome, and the servers that it has asked since making the last one.
function storeCallRows(at) {
  const calls = at.own('input Call').slice(-2), outcomes = at.own('emit Done', 'emit Failed', 'emit Unknown', 'crash ');
  const asked = at.own('send Request').filter(({i}) => i > calls.at(-1)?.i).map(({peer}) => chip(tagOf(peer)));
  return [...calls.map(({i, content: {number}}) => {
    const end = outcomes.find(each => each.i > i && (each.kind === 'crash' || each.content.number === number));
    const state = !end ? chip('waiting', 'busy') : end.name === 'Done' ? chip(resultWords(end.content.result).replace('stored', 'done'), 'good')
      : chip(end.name?.toLowerCase() || 'lost in a crash', 'bad');
    return ['call #' + number, state];
  }), asked.length && ['sent to', ...asked.length > 5 ? [chip('…'), ...asked.slice(-4)] : asked]];
}

// Returns null if there is more to a server's values than a short x, or at least the end of a long one in a game.
function valueRow({isTour, view: {values: {x = '', ...others}}}) {
  const room = 20;
  if (!isTour && (Object.keys(others).length || (x.length > room && cited.values.length))) return null;
  return ['x =', x ? chip(quoted(x.length > room ? '…' + x.slice(-room) : x), 'good') : chip('unset', 'vacant')];
}

topics.store = {
  timer: {name: 'RetryTimeout', legend: 'time until the client retries'},
  words: {
    ...topics.raft.words,
    Call: ({operation}) => operationWords(operation),
    Request: ({id, operation}) => `call #${id.sequence}: ${operationWords(operation)}`,
    Reply: ({id, result}) => `reply #${id.sequence}: ${resultWords(result)}`,
    Redirect: ({leader}) => leader === null ? "I don't know the leader" : `try ${tagOf(leader)}`,
    RetryTimeout: ({sequence}) => `no reply: retry #${sequence}`,
    Done: ({result}) => 'the call returns: ' + resultWords(result),
  },
  rows: [[2, 70, 4], [21, 9, 37]],
  fitsAnyRun: true,
  covers: ['values', 'is_recovering', 'outputs'],
  card(at) {
    if (!at.view?.values) return storeCallRows(at);
    if (!at.isTour) return valueRow(at) && [valueRow(at)];

    const {log} = at.view, repeated = at.own('send Reply').find(({cause}) => at.eventAt(cause).name === 'Request');
    const isLogged = [...at.own('send AppendEntries'), ...at.own('deliver AppendEntries')].some(({content}) => content.entries.length);
    return [valueRow(at),
      isLogged && log.last_index > log.commit_index && ['', chip(`logged entry ${log.last_index}`, 'busy')],
      repeated && ['', chip(`#${repeated.content.id.sequence} is a repeat`, 'busy')]];
  },
};

// In the tour of 4e, a follower's promise lasts one election timeout. A lease is shorter, to allow for a drift of 1%.
const promiseSeconds = 60, leaseSeconds = promiseSeconds * 0.99 / 1.01;

// A chip that counts down to `end`, a time in seconds.
function countdownChip(at, noun, end, look) {
  const left = Math.round(end - at.run.at[at.last] / 1e9);
  return left > 0 ? chip(`${noun}: ${left} s left`, 'large ' + look) : chip(noun + ' expired', 'large bad');
}

// A server's latest lease or promise. With three servers, one reply makes a majority.
function leaseChip(at) {
  const last = at.own('deliver AppendReply', 'deliver AppendEntries').at(-1);
  if (!last) return chip('no lease', 'large vacant');
  if (last.name === 'AppendReply') return countdownChip(at, 'lease', parseFloat(last.content.round.begun) + leaseSeconds, 'good');
  return countdownChip(at, 'promise', at.run.at[last.i] / 1e9 + promiseSeconds, 'busy');
}

topics.leases = {
  ...topics.raft,
  tourWords: {
    ...topics.raft.words,
    Read: () => 'a client reads',
    ReadAt: ({index}) => `answers at index ${index}`,
    NoRead: () => 'rejects the read',
    HeartbeatTimeout: () => 'heartbeat timer',
  },
  card: at => [['', leaseChip(at)], ['commit index', chip(at.view.commit_index)]],
};

topics.snapshots = {
  ...topics.raft,
  tourWords: {
    ...topics.raft.words,
    SaveSnapshot: ({index}) => `saves a snapshot up to ${index}`,
    InstallSnapshot: ({snapshot}) => `take my snapshot up to ${snapshot.index}`,
    Install: ({index}) => `installs the state up to ${index}`,
  },
  keepsLog: true,
  card: () => [],
  disk(at) {
    const write = at.own('persist compact').at(-1);
    if (!write) return [];
    const {index} = at.all('input SaveSnapshot').at(-1).content;
    return [['snapshot', {'in flight': chip('still writing…', 'busy'), durable: chip(`entries 1–${index}`, 'good'), lost: chip('lost', 'bad')}[write.fate]]];
  },
};

const voteWords = ({ballot, value}) => `${quoted(value)} in ballot ${ballot}`;

function proposerRows(at) {
  const {ballot, phase, value} = at.view, wish = at.own('input Propose').at(-1)?.content.value;
  if (!wish) return [['', chip('idle', 'vacant')]];
  return [['ballot', chip(ballot)], ['', chip(value, phase === 'done' ? 'good' : 'busy'), value !== wish && chip('not ' + wish, 'bad')]];
}

topics.paxos = {
  tourWords: {
    Propose: ({value}) => `propose ${quoted(value)}`,
    Prepare: ({ballot}) => `prepare ballot ${ballot}`,
    Promise: ({vote}) => vote ? 'promised; I voted for\n' + voteWords(vote) : 'promised; no vote yet',
    Accept: ({vote}) => 'accept ' + voteWords(vote),
    Accepted: ({vote}) => 'voted in ballot ' + vote.ballot,
    Chosen: ({value}) => `${quoted(value)} is chosen`,
  },
  hidesRoles: true,
  rows: [[88, 70, 51], [21, 4, 9]],
  card(at) {
    if (at.noun === 'proposer') return proposerRows(at);
    if (at.noun === 'learner') {
      const chosen = at.own('emit Chosen')[0]?.content.value;
      return [['chosen', chosen ? chip(chosen, 'good') : chip('nothing', 'vacant')]];
    }
    const {promised, vote} = at.view;
    return [['promised', chip(promised)], ['', vote ? chip(`${vote.value}\nin ballot ${vote.ballot}`, 'busy') : chip('no vote', 'vacant')]];
  },
};
