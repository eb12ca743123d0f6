// The state of the service, as Dashboard::state() reports it (dashboard.h).

/** @import {Hall} from './hall.js' */
/** @import {Night} from './night.js' */

/**
 * @typedef {object} State
 * @property {number} port the shop's
 * @property {boolean} startsServers false if the dashboard only watches servers that others run
 * @property {Server[]} servers
 * @property {string[]} algorithms those that a balancer can use
 * @property {Store | null} store null unless the store is sharded
 * @property {Stage[]} stages
 * @property {string[]} alerts those that are firing
 * @property {boolean} hasTracing whether part 8i is written
 * @property {boolean} hasAutoscaler whether that of part 8h is written
 * @property {boolean} isScaling
 * @property {string} problem the autoscaler's
 * @property {boolean} hasMissingCode whether any problem comes from a function that isn't written
 * @property {string} crowd its size: "none", "browsing", "steady" or "spike"
 * @property {boolean} isCrowdStarved whether the machine is too busy to send all of its requests
 * @property {Placement[]} placements none without a crowd
 * @property {string} latestAction
 * @property {Sample[]} history one sample for each second of the last minute
 * @property {Probe | null} probe null until it has sent enough requests to judge by
 * @property {Hall} hall
 * @property {Night} night
 * @property {Purchase | null} purchase the latest
 * @property {Books} books
 */

/**
 * @typedef {object} Server
 * @property {string} name
 * @property {string} tier
 * @property {'up' | 'paused' | 'down'} condition
 * @property {string} problem
 * @property {boolean} isReplica whether it belongs to a Raft group
 * @property {string} role its role in that group, if it reports one
 * @property {LogStatus | null} log null unless it is a responsive server of stage 4's store
 * @property {string} balances the tier that it sends requests to, if it is a balancer
 * @property {string} algorithm empty unless it is a balancer
 * @property {boolean} canIsolate
 * @property {boolean} canSlow
 * @property {boolean} isNew
 * @property {boolean} isSilent whether it has failed to report its status
 * @property {boolean} isIsolated cut off from the whole network
 * @property {boolean} isPartitioned cut off from gossip only
 * @property {boolean} isSlow
 * @property {boolean} isDrained
 * @property {boolean} isIdle drained, and done with its last request
 * @property {Traffic} numbers
 * @property {Gauges} gauges
 * @property {Status} status
 *
 * @typedef {object} LogStatus a consensus::Status (stage4-raft/api/log.h)
 * @property {'follower' | 'candidate' | 'leader'} role
 * @property {number} term
 * @property {number} last_index
 * @property {number} commit_index
 *
 * @typedef {object} Gauges
 * @property {number} [octet_primary]
 * @property {number} [octet_replication_lag_bytes]
 * @property {number} [octet_queued_work]
 * @property {number} [octet_store_failing]
 *
 * @typedef {object} Status
 * @property {Record<string, string>} [problems] by the number of the stage whose code has them
 * @property {Record<string, string>} [members] what its membership list says about each server
 * @property {{views: number, watchers: number}} [audience]
 * @property {boolean} [isStandby]
 */

/**
 * A number is missing if nobody measures it (monitor.h).
 * @typedef {object} Traffic
 * @property {number} [rate] requests per second
 * @property {number} [goodput] successful requests per second
 * @property {number} [p50] latency in milliseconds
 * @property {number} [p99]
 * @property {number} [inProgress]
 * @property {number} [failures]
 * @property {number} [usable] 1 if a balancer still sends it requests, and otherwise 0
 */

/**
 * The traffic that entered the service during one second (history.h).
 * @typedef {object} Sample
 * @property {Traffic} numbers
 * @property {string} mark the action that was taken in this second, if any
 * @property {boolean} isFromCrowd whether the crowd measured it, rather than the balancers
 */

/**
 * How many of the latest new visitors have got a seat map in time (visitor_probe.h).
 * @typedef {object} Probe
 * @property {number} successes
 * @property {number} failures
 */

/**
 * The sharded store (groups.h).
 * @typedef {object} Store
 * @property {Group[]} groups
 * @property {number} shardCount
 * @property {number} maxGroups
 *
 * @typedef {object} Group
 * @property {string} name
 * @property {number} number
 * @property {'starting' | 'member' | 'leaving'} phase
 * @property {boolean} hasLeader
 * @property {Record<number, {serves: boolean, keys: number}>} held its data, by shard
 */

/**
 * A stage of the course, and the job that its code does here (stages.h).
 * @typedef {object} Stage
 * @property {number} number
 * @property {string} topic
 * @property {string} parts
 * @property {'yours' | 'borrowed' | 'missing' | 'unknown' | 'unused'} origin
 * @property {string} job
 * @property {string} degradation what happens if it is missing
 * @property {string} problem
 */

/**
 * Where the balancers have sent one of the crowd's visitors (crowd.h).
 * @typedef {object} Placement
 * @property {number} position the hash of her key, as a fraction of the ring
 * @property {string} frontend the one that served her latest request
 * @property {string} before the one that served her before the latest action, or empty if we can't
 *   compare the two yet
 */

/**
 * The log records of one purchase (latest_purchase.h).
 * @typedef {object} Purchase
 * @property {number} section
 * @property {number} seat
 * @property {'you' | 'person' | 'crowd'} buyer "you" is the customer who uses this browser
 * @property {LogRecord[]} records
 *
 * @typedef {object} LogRecord
 * @property {string} server
 * @property {string} event
 * @property {number} wallUs
 * @property {number} timeUs the physical part of its hybrid timestamp, or 0 if it has none
 * @property {number} counter the logical part
 * @property {boolean} mightBeMisordered whether its server knew that it might be out of causal order
 */

/**
 * The job that checks the sales against the ledger and the store (books.h).
 * @typedef {object} Books
 * @property {boolean} isRunning
 * @property {string[]} [progress]
 * @property {string} [problem]
 * @property {Report} [report]
 *
 * @typedef {object} Report
 * @property {Counts} totals
 * @property {Record<string, Counts>} sections
 *
 * @typedef {Partial<Record<string, number>>} Counts by the names in 6-mapreduce/books_job.h
 */

/**
 * @param {number} timeoutMs how long to wait for the whole response
 * @returns {Promise<State | null>} null if the dashboard's server doesn't provide it in time
 */
export async function fetchState(timeoutMs) {
  try {
    const response = await fetch('/state', { signal: AbortSignal.timeout(timeoutMs) });
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}
