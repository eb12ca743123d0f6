// All topics, by the names under which a drawings.json selects them.

/** @import {Topic} from './topic.js' */
import { causal } from './stage2/causal.js';
import { gossip } from './stage2/gossip.js';
import { ordering } from './stage2/ordering.js';
import { rpc } from './stage2/rpc.js';
import { failover } from './stage3/failover.js';
import { quorums } from './stage3/quorums.js';
import { repair } from './stage3/repair.js';
import { shards } from './stage3/shards.js';
import { election } from './stage4/election.js';
import { leases } from './stage4/leases.js';
import { paxos } from './stage4/paxos.js';
import { persistence } from './stage4/persistence.js';
import { raft } from './stage4/raft.js';
import { replication } from './stage4/replication.js';
import { store } from './stage4/store.js';
import { snapshots } from './stage5/snapshots.js';
import { swim } from './stage5/swim.js';
import { transactions } from './stage5/transactions.js';
import { partitions } from './stage6/partitions.js';
import { scheduling } from './stage6/scheduling.js';
import { boxOffice } from './stage8/box_office.js';

/** @type {Record<string, Topic>} */
export const topics = {
  rpc,
  ordering,
  causal,
  gossip,

  shards,
  failover,
  quorums,
  repair,

  raft,
  election,
  replication,
  persistence,
  store,
  leases,
  paxos,

  swim,
  snapshots,
  transactions,

  scheduling,
  partitions,

  'box office': boxOffice,
};
