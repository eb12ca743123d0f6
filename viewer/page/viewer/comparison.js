// Ties two panes together, so that they select and scroll as one.
//
// We match events by what they say and how often that has been said before. For example, the third
// `Ping {number: 2}` that node 1 sends in one run matches the third in the other.

/** @import {Pane} from '../diagram/pane.js' */
/** @import {RunEvent} from '../run/events.js' */
import { fullSentence } from '../text/sentences.js';
import { lastAtMost } from '../util/lists.js';

/** Ignoring smaller differences keeps rounding errors from moving the panes forever. */
const minScrollPixels = 2;

export class Comparison {
  /** @type {Map<RunEvent, RunEvent>} works in both directions */
  #twins = new Map();
  /** @type {Set<Pane>} the panes whose next scroll event is our own doing */
  #following = new Set();

  /**
   * @param {Pane} left
   * @param {Pane} right
   */
  constructor(left, right) {
    const rightEvents = eventsByKey(right);
    for (const [key, event] of eventsByKey(left)) {
      const twin = rightEvents.get(key);
      if (!twin) continue;

      this.#twins.set(event, twin);
      this.#twins.set(twin, event);
    }

    this.divergence = this.#findDivergence(left.run.events, right.run.events);
    const matchCount = this.#twins.size / 2;
    this.areAlike = matchCount > left.run.events.length / 2;

    // If the runs have little in common, marking their differences would only add noise.
    if (this.areAlike) {
      this.#markDifferences(left);
      this.#markDifferences(right);
    }

    left.scroller.addEventListener('scroll', () => this.#follow(left, right));
    right.scroller.addEventListener('scroll', () => this.#follow(right, left));
  }

  get summary() {
    if (this.divergence === null) return 'These two runs are equal.';
    if (!this.areAlike) return 'Both runs scroll together, by time.';

    const number = this.divergence + 1;
    return `They differ from event #${number} on. Events unique to one run are circled.`;
  }

  /**
   * Returns the matching event of the other run, or null.
   * @param {RunEvent | null} event
   */
  twinOf(event) {
    return (event && this.#twins.get(event)) ?? null;
  }

  /** @param {Pane} pane */
  #markDifferences(pane) {
    pane.unmatched = new Set(pane.run.events.filter((event) => !this.#twins.has(event)));
    pane.divergence = this.divergence;
  }

  /**
   * Returns the first index at which the events or their times differ, or null.
   * @param {RunEvent[]} left
   * @param {RunEvent[]} right
   */
  #findDivergence(left, right) {
    const differing = left.find((event) => {
      const other = right.at(event.index);
      return this.twinOf(event) !== other || event.at !== other?.at;
    });
    if (differing) return differing.index;
    return right.length > left.length ? left.length : null;
  }

  /**
   * Scrolls `follower` so that it lines up with the middle of `leader`.
   * @param {Pane} leader
   * @param {Pane} follower
   */
  #follow(leader, follower) {
    if (this.#following.delete(leader)) return;

    const anchors = this.#findAnchors(leader, follower);
    if (!anchors) return;

    const { scroller } = follower;
    const { scrollTop, scrollLeft } = scroller;
    const offset = follower.layout.rows.y(anchors.there) - leader.layout.rows.y(anchors.here);
    const wantedTop = leader.scroller.scrollTop + offset;

    if (Math.abs(scrollTop - wantedTop) >= minScrollPixels) scroller.scrollTop = wantedTop;
    scroller.scrollLeft = leader.scroller.scrollLeft;

    const hasMoved = scroller.scrollTop !== scrollTop || scroller.scrollLeft !== scrollLeft;
    if (hasMoved) this.#following.add(follower);
  }

  /**
   * Returns an event at or above the middle of `leader`, and the event of `follower` that belongs
   * next to it. That is its twin or, if the runs have little in common, an event of the same time.
   * @param {Pane} leader
   * @param {Pane} follower
   */
  #findAnchors(leader, follower) {
    const { rows } = leader.layout;
    const middle = leader.scroller.scrollTop + leader.scroller.clientHeight / 2;

    for (let position = rows.instantPositionAt(middle); position >= 0; position -= 1) {
      for (const here of rows.instants[position]?.events ?? []) {
        if (!this.areAlike) return { here, there: lastEventAt(follower, here.at) };

        const twin = this.twinOf(here);
        if (follower.layout.rows.isShown(twin)) return { here, there: twin };
      }
    }
    return null;
  }
}

/** @param {Pane} pane */
function eventsByKey({ run, display }) {
  /** @type {Map<string, number>} */
  const occurrences = new Map();
  /** @type {Map<string, RunEvent>} */
  const events = new Map();

  for (const event of run.events) {
    const sentence = fullSentence(event, display.names);
    const occurrence = (occurrences.get(sentence) ?? 0) + 1;
    occurrences.set(sentence, occurrence);
    events.set(`${occurrence} ${sentence}`, event);
  }
  return events;
}

/**
 * @param {Pane} pane
 * @param {number} time
 */
function lastEventAt({ run: { events } }, time) {
  const position = lastAtMost(events, time, ({ at }) => at);
  return events[Math.max(0, position)];
}
