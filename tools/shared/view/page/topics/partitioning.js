// The topics (topics.js) of stage 3.

topics.shards = {
  words: {
    Request: ({operation}) => operationWords(operation),
    Done: ({result}) => resultWords(result),
    NotOwner: ({map}) => `not mine: see map ${map.epoch}`,
    NewMap: ({map}) => `learn of map ${map.epoch}`,
    Offer: ({slot}) => `want slot ${slot}?`,
    Pull: ({slot}) => `send me slot ${slot}`,
    Transfer: ({slot}) => `here is the data of slot ${slot}`,
    TransferAck: ({slot}) => `slot ${slot} is safe on my disk`,
  },
  hidesRoles: true,
  outsiders: {clients: 'app'},
  peerOf: ({name}) => name !== 'NewMap' && 'clients',
  fitsAnyRun: true,
  covers: ['held', 'epoch'],
  card(at) {
    if (!at.view) return at.all('input Request').slice(-1).map(({content}) => ['last request', chip(operationWords(content.operation))]);
    const slots = Object.entries(at.view.held).map(([slot, {serves, keys}]) =>
      chip(`slot ${slot}: ${countOf(keys, 'key') || 'empty'}\n${serves ? 'owner' : 'frozen copy'}`, serves ? 'large good' : 'large busy'));
    const owners = at.own('input NewMap').at(-1)?.content.map.owners ?? [];
    if (Math.max(slots.length, owners.length) > 4) return null;
    return [['', ...slots.length ? slots : [chip('no slot', 'large vacant')]],
      ['map ' + at.view.epoch, ...owners.map((owner, slot) => chip(`slot ${slot} → ${tagOf(owner)}`))]];
  },
  disk(at) {
    if (!at.view || !at.isTour) return [];
    const write = at.own('persist KeyStored', 'persist SlotInstalled', 'persist SlotDropped').at(-1);
    if (!write || write.name === 'SlotDropped') return [['disk', chip(write?.fate === 'in flight' ? 'deleting…' : 'no data', 'vacant')]];
    return [['disk', {'in flight': chip('still writing…', 'busy'), durable: chip('slot ' + write.content.slot, 'good'), lost: chip('write lost', 'bad')}[write.fate]]];
  },
};

const siblingWords = ([, versions]) => versions.map(({value}) => quoted(value)).join(' and ') || 'nothing';

// A replica's keys, each with its values.
function copyRows({view: {slots}}) {
  return Object.values(slots).flatMap(Object.entries).flatMap(([key, values]) =>
    [[key + ' =', ...values.map(value => chip(value, 'large'))], values.length > 1 && ['siblings']]);
}

// Whether a card has room for every copy.
const hasFewCopies = ({view: {slots}}) => JSON.stringify(Object.values(slots).flatMap(Object.entries)).length < 50;

topics.quorums = {
  words: {
    Get: ({key}) => `read ${key}`,
    Put: ({key, value}) => `write ${key} = ${quoted(value)}`,
    ReadReplica: ({key}) => `what is ${key}?`,
    ReadReplicaReply: ({copy}) => 'I have ' + siblingWords(copy),
    WriteReplica: ({copy}) => 'store ' + siblingWords(copy),
    WriteReplicaReply: () => 'stored',
    GetResult: ({values}) => 'the read returns ' + (values.map(quoted).join(' and ') || 'nothing'),
    Stored: () => 'the write succeeds',
  },
  hidesRoles: true,
  rows: [[9], [4, 21, 37]],
  fitsAnyRun: true,
  covers: ['slots'],
  card(at) {
    if (!at.isTour) return hasFewCopies(at) ? copyRows(at) : null;
    const request = at.own('input Get', 'input Put').at(-1);
    if (!request) return copyRows(at);
    const since = (...patterns) => at.own(...patterns).filter(({i}) => i > request.i);
    const asked = since('send ReadReplica', 'send WriteReplica').filter(({cause}) => cause === request.i);
    const replies = since('deliver ReadReplicaReply', 'deliver WriteReplicaReply'), isDone = since('emit GetResult', 'emit Stored').length;
    const seen = at.own('emit GetResult').find(({content}) => content.context === request.content.context);
    return [['', chip(this.words[request.name](request.content) + (seen ? ', replacing ' + seen.content.values.map(quoted) : ''), isDone ? 'good' : 'busy')],
      [`${replies.length} of ${asked.length} replies${isDone ? ': a quorum' : ''}`],
      ['', ...asked.map(({peer}) => {
        const reply = replies.find(each => each.peer === peer)?.content;
        return reply ? chip(`${tagOf(peer)}: ${reply.copy ? siblingWords(reply.copy) : 'stored'}`, 'good') : chip(tagOf(peer), 'vacant');
      })]];
  },
};

const writtenValue = ({write}) => abbreviated(write.Put.value);

topics.failover = {
  tourWords: {
    Submit: request => 'write ' + writtenValue(request),
    Replicate: ({entries}) => 'store ' + entries.map(entry => entry.write ? writtenValue(entry) : 'an empty entry').join(', '),
    Replicated: ({index}) => `I have up to index ${index}`,
    Acknowledged: () => 'acknowledges the write',
    FailOver: ({epoch}) => `fail over to epoch ${epoch}`,
    Fence: ({epoch}) => `reject epochs before ${epoch}`,
    Promised: ({end}) => `promised; my log ends at ${end.index}`,
    BecomeLeader: ({epoch}) => `you lead epoch ${epoch}`,
  },
  keepsLog: true,
  card: at => at.own('persist Promise').slice(-1).map(({content}) => ['', chip(`rejects epochs before ${content.epoch}`, 'busy')]),
  board(at) {
    const acknowledged = at.all('emit Acknowledged').map(({content}) => content.number);
    const writes = at.all('input Submit').map(({content}) => content).filter(({number}) => acknowledged.includes(number));
    return [['acknowledged writes', ...writes.length ? writes.map(write => chip(writtenValue(write), 'good')) : [chip('none', 'vacant')]]];
  },
};

const merkleLevels = ['root', 'level 1', 'level 2', 'leaf'];
const valuesIn = slots => Object.values(slots).flatMap(Object.values).flat();

topics.repair = {
  timer: {name: 'RepairTimeout', legend: 'time until the next repair'},
  tourWords: {
    Put: ({value}) => `write ${quoted(value)}`,
    WriteReplica: ({copy}) => 'store ' + siblingWords(copy),
    Hint: () => 'keeps a hint',
    Stored: () => 'the write succeeds',
    HandOff: () => 'I kept this for you',
    HandOffAck: () => 'it is on my disk',
    CompareSubtrees: ({subtrees}) => subtrees[0].level ? `${subtrees.length} digests at level ${subtrees[0].level}` : 'the digest of my root',
    CompareKeys: ({keys}) => `my leaf has ${countOf(Object.keys(keys).length, 'key') || 'no keys'}`,
    Exchange: ({copies}) => 'you lack ' + Object.values(copies).map(siblingWords).join(', '),
  },
  hidesRoles: true,
  rows: [[21], [4, 37]],
  card(at) {
    const isStandIn = at.own('input Put').length, [value] = valuesIn(isStandIn ? at.view.hints : at.view.slots);
    const noun = isStandIn ? 'hint' : 'copy';
    return [['', value ? chip(`${noun}: ${quoted(value)}`, isStandIn ? 'large busy' : 'large good') : chip('no ' + noun, 'large vacant')]];
  },
  board(at) {
    const compared = at.all('deliver CompareSubtrees').map(({content}) => content.subtrees[0].level), isRepaired = at.all('deliver Exchange').length;
    const levelChip = (name, level) => isRepaired ? chip('= ' + name, 'good') : compared.includes(level) ? chip('≠ ' + name, 'bad') : chip(name, 'vacant');
    return [['Merkle trees', ...merkleLevels.map(levelChip)]];
  },
};
