// The requests that the page makes (live.h), and the state that it gets back (state.h).

/**
 * @typedef {object} State
 * @property {Process[]} brokers the first is broker 1
 * @property {Process[]} workers the first is worker 1
 * @property {Partition[]} partitions the first is partition 0
 * @property {number} rate the lines per second that the source sends
 * @property {number} capacity the records per second that one worker can process
 * @property {Sample[]} samples one for each recent second
 * @property {Minute[]} minutes the most recent windows
 * @property {Counts} totals over all windows
 * @property {string} watermark a time of day
 * @property {number} checkpoint the number of the latest complete one, or 0
 * @property {{at: number, text: string}[]} events with their times in seconds since the start
 * @property {{isRight: boolean, text: string}} [verdict] once the job has finished
 *
 * @typedef {{isUp: boolean}} Process
 *
 * @typedef {object} Partition
 * @property {number} leader a broker, or 0 if there is none
 * @property {number[]} inSync the brokers whose copies are current
 * @property {number} worker the one that reads this partition
 * @property {number} lines how many the source has produced
 * @property {string} last the latest line, as "YYYY-MM-DD HH:MM:SS,PLACE"
 * @property {number} waiting the records that the brokers haven't acknowledged
 * @property {number} behind the records that the worker hasn't read
 *
 * @typedef {Record<'load' | 'lag' | 'workers', number>} Sample
 *
 * @typedef {object} Counts
 * @property {number} sent
 * @property {number} seen read by a worker, but not necessarily part of a result yet
 * @property {number} onTime
 * @property {number} late
 * @property {number} tooLate
 *
 * @typedef {object} MinuteLabel
 * @property {string} name its time of day
 * @property {number} passed the fraction of it that lies before the watermark
 *
 * @typedef {MinuteLabel & Counts} Minute
 */

/**
 * Returns the job's current state. It rejects once the job's process has ended.
 * @returns {Promise<State>}
 */
export async function fetchState() {
  const response = await fetch('/state');
  if (!response.ok) throw new Error(`cannot get the state: status ${response.status}`);
  return response.json();
}

/**
 * Kills a broker or a worker, which the server restarts a little later.
 * @param {string} name such as "broker-2"
 */
export function killProcess(name) {
  return fetch(`/kill/${name}`, { method: 'POST' });
}

/**
 * Changes how fast the source sends lines.
 * @param {number} linesPerSecond
 */
export function setRate(linesPerSecond) {
  return fetch(`/rate/${linesPerSecond}`, { method: 'POST' });
}
