// Says in one sentence how the service's users are doing, and lists the alerts that fire. We judge
// only by requests that someone has measured, and by tiers that we know to be out.

import { announce, find } from '../../../../../viewer/experiment/dom.js';
import { describeOutage } from './outages.js';

/** @import {Sample, State} from './state.js' */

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
 * @returns {Verdict}
 */
function judgeTraffic(history) {
  const { isFromCrowd, requests, successes } = recentTraffic(history);
  if (requests === 0) {
    const advice = isFromCrowd ? '' : ' Send in a crowd to see whether the service works.';
    return { tone: 'unknown', text: `No requests to judge by.${advice}` };
  }

  const subject = isFromCrowd ? 'the crowd’s requests' : 'the forwarded requests';
  if (successes === requests) return { tone: 'good', text: `All of ${subject} succeed.` };
  if (successes === 0) return { tone: 'bad', text: `All of ${subject} fail or are late.` };
  if (successes < requests / 2)
    return { tone: 'bad', text: `Most of ${subject} fail or are late.` };
  return { tone: 'warn', text: `Some of ${subject} fail or are late.` };
}

/**
 * Successes prove nothing during an outage. They may be older than it is, or may not have needed
 * the missing tier, and a balancer without servers doesn't count the requests that it rejects.
 * @param {State} state
 * @returns {Verdict}
 */
function judge({ history, servers }) {
  const traffic = judgeTraffic(history);
  const outage = describeOutage(servers);
  if (outage === '') return traffic;

  const hasFailures = traffic.tone === 'warn' || traffic.tone === 'bad';
  return { tone: 'bad', text: hasFailures ? `${outage} ${traffic.text}` : outage };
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
