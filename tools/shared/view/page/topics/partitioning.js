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
  card(at) {
    if (!at.view) return at.all('input Request').slice(-1).map(({content}) => ['last request', chip(operationWords(content.operation))]);
    const slots = Object.entries(at.view.held).map(([slot, {serves, keys}]) =>
      chip(`slot ${slot}: ${countOf(keys, 'key') || 'empty'}\n${serves ? 'owner' : 'frozen copy'}`, serves ? 'large good' : 'large busy'));
    const owners = at.own('input NewMap').at(-1)?.content.map.owners ?? [];
    return [['', ...slots.length ? slots : [chip('no slot', 'large vacant')]],
      ['map ' + at.view.epoch, ...owners.map((owner, slot) => chip(`slot ${slot} → ${tagOf(owner)}`))]];
  },
  disk(at) {
    if (!at.view) return [];
    const write = at.own('persist KeyStored', 'persist SlotInstalled', 'persist SlotDropped').at(-1);
    if (!write || write.name === 'SlotDropped') return [['disk', chip(write?.fate === 'in flight' ? 'deleting…' : 'no data', 'vacant')]];
    return [['disk', {'in flight': chip('still writing…', 'busy'), durable: chip('slot ' + write.content.slot, 'good'), lost: chip('write lost', 'bad')}[write.fate]]];
  },
};

const siblingWords = ([, versions]) => versions.map(({value}) => quoted(value)).join(' and ') || 'nothing';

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
  card(at) {
    const request = at.own('input Get', 'input Put').at(-1);
    if (!request) {
      return Object.values(at.view.slots).flatMap(Object.entries).flatMap(([key, values]) =>
        [[key + ' =', ...values.map(value => chip(value, 'large'))], values.length > 1 && ['siblings']]);
    }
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
