// The list below a verdict that retells how the failure came about. Each item leads to its event.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
import { cutLinksAt, describeCuts } from '../run/cuts.js';
import { isLinkChange } from '../run/events.js';
import { keyEvents } from '../run/key_events.js';
import { isLeading, roleText } from '../run/roles.js';
import { clipped, durationText } from '../text/format.js';
import { taggedSentence } from '../text/sentences.js';
import { Moment, unlessFieldsDiffer } from '../topics/moment.js';
import { plainWords } from '../topics/vocabulary.js';
import { byId, element } from '../util/dom.js';
import { linkButton } from '../util/widgets.js';

const maxItemLength = 150;

/**
 * Adds the list to the header of a failed run's page.
 * @param {Run} run
 * @param {Display} display
 * @param {(event: RunEvent) => void} goTo
 */
export function showEvidence(run, display, goTo) {
  const { failure } = run;
  if (!failure) return;

  const moment = new Moment(run.log, display, failure.index, failure.node);
  const topical = unlessFieldsDiffer(() => display.part.topic.evidence?.(moment)) ?? [];

  // A topic works with copies of the events.
  const originals = topical.map(({ index }) => run.events[index]);

  const items = keyEvents(run, display.cited, originals).map((event) => {
    const time = linkButton(durationText(event.at), () => goTo(event));
    const text = clipped(retell(run, event, display), maxItemLength);
    const attributes = { class: event === failure && 'decisive' };
    return element('li', attributes, time, element('span', {}, text));
  });

  const heading = element('h2', {}, 'How it came about');
  const section = element('section', { id: 'evidence' }, heading, element('ol', {}, ...items));
  byId('circumstances').before(section);
  document.body.classList.add('failed');
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Display} display
 */
function retell(run, event, display) {
  const { names } = display;
  if (isLinkChange(event)) return describeNetwork(run, event, display);

  const role = run.roles.find((each) => each.from === event.index && isLeading(each));
  if (role && !run.witnesses.includes(event)) {
    return `${names.tag(event.node)} becomes ${roleText(role)}`;
  }

  // The topic's words may have line breaks, which suit only the labels in the scene.
  const words = plainWords(event, display)?.replace(/[,;:]?\n/g, '; ');
  return taggedSentence(event, names, words && `${event.name} (${words})`);
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Display} display
 */
function describeNetwork(run, event, { names }) {
  const links = cutLinksAt(run, event.index);
  if (links.length === 0) return 'the network heals';

  const { isPartition, text } = describeCuts(links, run.head.nodes, (id) => names.tag(id));
  return isPartition ? `the network is partitioned: ${text}` : `these links are now cut: ${text}`;
}
