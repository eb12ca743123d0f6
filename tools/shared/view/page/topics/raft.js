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

// The votes that a candidate or leader has received, if the tour includes its election.
function tallyRows(at) {
  if (at.view.role === 'follower' || !at.own('fire ElectionTimeout').length) return null;
  const granted = at.own('deliver VoteReply').filter(({content}) => content.granted && content.term === at.view.term);
  const voters = [...new Set([at.id, ...granted.map(({peer}) => peer)])];
  return [[`${voters.length} of ${at.nodes.length} votes`], ['', ...tally(voters, at.nodes.length)]];
}

const voteChip = (id, look) => id ? chip('voted for ' + tagOf(id), look) : chip('no vote', 'vacant');

topics.raft = {
  timer: {name: 'ElectionTimeout', legend: 'election timer'},
  words: {
    ElectionTimeout: () => 'election timeout',
    RequestVote: ({term}) => `vote for me in term ${term}?`,
    VoteReply: ({term, granted}) => `${granted ? 'you have my vote' : 'no vote for you'} in term ${term}`,
    AppendEntries: entriesWords,
    AppendReply: ({term, success}) => success ? 'accepted' : `rejected; my term is ${term}`,
    Propose: ({command}) => `propose ${quoted(command)}`,
    Committed: ({index}) => `entry ${index} is committed`,
  },
};

topics.election = {
  ...topics.raft,
  words: {...topics.raft.words, AppendEntries: ({term}) => 'heartbeat, term ' + term},
  card: at => tallyRows(at) ?? [['', voteChip(at.view.voted_for)]],
};

topics.replication = {
  ...topics.raft,
  tourWords: {
    ...topics.raft.words,
    AppendEntries: ({entries}) => entries.length ? 'store ' + entries.map(({command}) => abbreviated(command)).join(', ') : 'heartbeat',
    Committed: ({command}) => 'applies ' + abbreviated(command),
  },
  keepsLog: true,
  card: () => [],
  board(at) {
    const {log, commit_index: committed} = at.nodes.map(id => at.viewOf(id)).find(({role}) => role === 'leader');
    return log.map((entry, k) => {
      const holders = at.nodes.filter(id => isSameData(at.viewOf(id).log[k], entry));
      const obstacle = 2 * holders.length > at.nodes.length ? 'awaiting replies' : 'no majority';
      return entry.command && [abbreviated(entry.command) + ' is on', ...tally(holders, at.nodes.length),
        k < committed ? chip('committed', 'good') : chip(obstacle, 'vacant')];
    }).slice(-2);
  },
};

topics.persistence = {
  ...topics.raft,
  card: at => [...tallyRows(at) ?? [], ['memory', voteChip(at.view.voted_for)]],
  disk(at) {
    const writes = at.own('persist TermAndVote');
    return [['disk', writes.at(-1)?.fate === 'in flight' ? chip('still writing…', 'busy')
      : voteChip(writes.findLast(({fate}) => fate === 'durable')?.content.voted_for, 'good')]];
  },
};

topics.store = {
  timer: {name: 'RetryTimeout', legend: 'time until the client retries'},
  words: {
    ...topics.raft.words,
    Call: ({operation}) => operationWords(operation),
    Request: ({id, operation}) => `call #${id.sequence}: ${operationWords(operation)}`,
    Reply: ({id, result}) => `reply #${id.sequence}: ${resultWords(result)}`,
    RetryTimeout: ({sequence}) => `no reply: retry #${sequence}`,
    Done: ({result}) => 'the call returns: ' + resultWords(result),
  },
  rows: [[2, 70, 4], [21, 9, 37]],
  card(at) {
    if (at.noun === 'client') {
      const requests = at.own('send Request'), isDone = at.own('emit Done').length;
      return requests.length ? [['call #' + requests[0].content.id.sequence, isDone ? chip('done', 'good') : chip('waiting', 'busy')],
        ['sent to', ...requests.map(({peer}) => chip(tagOf(peer)))]] : [];
    }
    const {values: {x}, log} = at.view, repeated = at.own('send Reply').find(({cause}) => at.eventAt(cause).name === 'Request');
    const isLogged = [...at.own('send AppendEntries'), ...at.own('deliver AppendEntries')].some(({content}) => content.entries.length);
    return [['x =', x ? chip(quoted(x), 'good') : chip('unset', 'vacant')],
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
