// The topics (topics.js) of Raft and its key-value store.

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
