// Says how the service's users are doing, and lists the alerts that fire. Green requires that the
// dashboard's own probe succeeds, and that no other request or tier is known to fail.

import { announce, find } from '../../../../../viewer/experiment/dom.js';
import { describeOutage } from './outages.js';

/** @import {Probe, Sample, State} from './state.js' */

/** @typedef {{tone: 'good' | 'warn' | 'bad' | 'unknown', text: string}} Verdict */

/** Long enough that a failure can be read, and short enough that a recovery shows promptly. */
const judgedSeconds = 3;

const maxListedAlerts = 3;

/**
 * Adds up the latest samples, as far as they were measured in the same place.
 * @param {Sample[]} history
 */
function recentTraffic(history) {
  const isFromCrowd = history.at(-1)?.isFromCrowd ?? false;
  const traffic = { isFromCrowd, requests: 0, successes: 0 };

  for (const sample of history.slice(-judgedSeconds)) {
    if (sample.isFromCrowd !== isFromCrowd) continue;
    traffic.requests += sample.numbers.rate ?? 0;
    traffic.successes += sample.numbers.goodput ?? 0;
  }
  return traffic;
}

/**
 * The sentences contain no numbers, because a screen reader announces every change.
 * @param {Sample[]} history
 * @returns {Verdict | undefined} nothing without traffic
 */
function judgeTraffic(history) {
  const { isFromCrowd, requests, successes } = recentTraffic(history);
  if (requests === 0) return undefined;

  const subject = isFromCrowd ? 'the crowd’s requests' : 'the forwarded requests';
  if (successes === requests) return { tone: 'good', text: `All of ${subject} succeed.` };
  if (successes === 0) return { tone: 'bad', text: `All of ${subject} fail or are late.` };
  if (successes < requests / 2)
    return { tone: 'bad', text: `Most of ${subject} fail or are late.` };
  return { tone: 'warn', text: `Some of ${subject} fail or are late.` };
}

/**
 * @param {Probe | null} probe
 * @returns {Verdict}
 */
function judgeProbe(probe) {
  if (!probe) return { tone: 'unknown', text: 'Checking what a new visitor gets…' };
  if (probe.failures === 0) return { tone: 'good', text: 'New visitors reach the shop.' };
  if (probe.successes === 0) return { tone: 'bad', text: 'New visitors get an error or wait.' };
  return { tone: 'warn', text: 'Some new visitors get an error or wait.' };
}

/** @param {Verdict | undefined} verdict */
function isTrouble(verdict) {
  return verdict?.tone === 'warn' || verdict?.tone === 'bad';
}

/**
 * Any trouble outweighs all successes, which may be older than an outage, may not have needed the
 * missing tier, or may have come over connections that were already open.
 * @param {State} state
 * @returns {Verdict}
 */
function judge({ history, probe, servers }) {
  const arrivals = judgeProbe(probe);
  const traffic = judgeTraffic(history);
  const outage = describeOutage(servers);

  if (outage !== '') {
    const consequence = traffic && isTrouble(traffic) ? ` ${traffic.text}` : '';
    return { tone: 'bad', text: outage + consequence };
  }

  if (traffic?.tone === 'bad') return traffic;
  if (isTrouble(arrivals)) return arrivals;
  if (traffic?.tone === 'warn') return traffic;
  return traffic && arrivals.tone === 'good' ? traffic : arrivals;
}

/** @param {string[]} alerts */
function describeAlerts(alerts) {
  if (alerts.length === 0) return '';

  const listed = alerts.slice(0, maxListedAlerts).join(', ');
  const omittedCount = alerts.length - maxListedAlerts;
  return omittedCount > 0 ? `Firing: ${listed} and ${omittedCount} more` : `Firing: ${listed}`;
}

/**
 * @param {Verdict} verdict
 * @param {string[]} alerts
 */
function show({ tone, text }, alerts) {
  find('#outcome').dataset.tone = tone;
  announce(find('#verdict'), text);
  announce(find('#alerts'), describeAlerts(alerts));
}

/** @param {State} state */
export function showVerdict(state) {
  show(judge(state), state.alerts);
}

export function showLostContact() {
  const text = 'The dashboard doesn’t respond, so this page is out of date.';
  show({ tone: 'unknown', text }, []);
}
