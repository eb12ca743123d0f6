// Plays a run in a scene. One button advances to the next stop, and a slider moves through single
// events.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Stop} from './stops.js' */
import { cutLinksAt, describeCuts } from '../run/cuts.js';
import { Scene } from '../scene/scene.js';
import { durationText } from '../text/format.js';
import { Animator } from '../util/animation.js';
import { byId, element, keepHeight, onNewWidth, setChildren, setText, span } from '../util/dom.js';
import { clamp } from '../util/geometry.js';
import { button } from '../util/widgets.js';
import { captionOf, describe } from './caption.js';
import { constantFields } from './constant_fields.js';
import { fitOnPhone } from './phone.js';
import { Timeline } from './timeline.js';

/** Of a longer way to the next stop, we play only the end. */
const maxPlayedBeats = 40;

/** A long way is played in a hurry, and then takes a fixed time plus a little for each beat. */
const pace = { secondsPerBeat: 1.3, hurriedBaseSeconds: 4, hurriedSecondsPerBeat: 0.25 };

/** We reserve room for this many of a tour's last stops, which have the fullest cards. */
const measuredStopCount = 8;

export class Player {
  caption = element('p', { class: 'words', 'aria-live': 'polite', 'aria-atomic': 'true' });
  button = element('button', { class: 'primary', onclick: () => this.next() });
  slider = element('input', { type: 'range', 'aria-label': 'Event' });

  /** @type {number | null} the index of the last event that the cards reflect */
  shownIndex = null;
  /** Called whenever the player comes to rest. */
  onRest = () => {};

  #beat = 0;
  #isPlaying = false;

  #facts = element('p', { class: 'key quiet' });
  #animator = new Animator();
  #onNavigate;

  /**
   * Adds the player to the page.
   * @param {Run} run
   * @param {Display} display
   * @param {() => void} onNavigate called whenever the reader uses a control
   */
  constructor(run, display, onNavigate) {
    this.run = run;
    this.display = display;
    this.#onNavigate = onNavigate;

    this.scene = new Scene(run.head, display);
    const hiddenFields = run.isTour ? constantFields(run) : [];
    for (const card of this.scene.cards) card.hiddenFields = hiddenFields;

    this.timeline = new Timeline(run, this.scene.parties, display);
    this.stops = this.timeline.stops;
    /** The stop that the player is at, or is moving to. */
    this.stop = this.stops[0];

    this.box = this.#createBox();
    byId('stage').append(this.box);

    this.fit();
    onNewWidth(this.box, () => this.fit());
  }

  /** The event that the reader is looking at. */
  get event() {
    const focus = this.#isAtStop ? this.stop.focus : null;
    return focus ?? this.run.events[Math.max(0, this.shownIndex ?? 0)];
  }

  /** Plays up to the next stop, or pauses if the player is moving. */
  next() {
    if (this.#isPlaying) {
      this.#animator.stop();
      this.#draw(this.#beat, { isPlaying: false });
      this.onRest();
      return;
    }

    const stop = this.stops.find((each) => this.#beatOf(each) > this.#beat) ?? this.stops[0];
    const distance = this.scene.box.hidden ? 0 : this.#beatOf(stop) - this.#beat;
    this.#moveTo(stop, clamp(distance, 0, maxPlayedBeats));
    this.#onNavigate();
  }

  /** Jumps to the previous stop. */
  back() {
    const previous = this.stops.findLast((each) => this.#beatOf(each) < this.#beat);
    this.goTo(previous ?? this.stops[0]);
  }

  /**
   * Jumps to a stop without playing the way there.
   * @param {Stop} stop
   */
  goTo(stop) {
    this.#moveTo(stop, 0);
    this.#onNavigate();
  }

  /**
   * Shows an event that the reader has selected elsewhere on the page.
   * @param {RunEvent} event
   */
  jumpTo(event) {
    const stop = this.stops.find(({ focus }) => focus === event);
    this.#moveTo(stop ?? { focus: event, last: event.index }, 0);
  }

  /**
   * Shows a point on the way to a stop, for recording a film frame by frame.
   * @param {Stop} from
   * @param {Stop} to
   * @param {number} progress from 0 to 1
   */
  showFrame(from, to, progress) {
    const distance = this.#beatOf(to) - this.#beatOf(from);
    this.stop = to;
    this.#draw(this.#beatOf(to) - distance * (1 - progress), { isPlaying: progress < 1 });
  }

  /** @param {boolean} isVisible without the scene, only the caption and the controls remain */
  setSceneVisible(isVisible) {
    this.scene.box.hidden = !isVisible;
    this.#facts.hidden = !isVisible;
    this.fit();
  }

  /** Adapts to a new width. A tour reserves enough height that its controls never jump. */
  fit() {
    this.scene.releaseHeights();
    this.caption.style.minHeight = '';
    this.#facts.style.minHeight = '';

    if (this.run.isTour) this.#reserveHeight();
    if (document.body.matches('.embedded')) fitOnPhone(this.scene.network);
    this.#moveTo(this.stop, 0);
  }

  /**
   * Shows the state after an event on the cards, highlighting what is new since the previous stop.
   * @param {number} last
   */
  showCards(last) {
    const { run, timeline } = this;
    const since = this.stops.findLast((stop) => stop.last < last)?.last ?? last;
    this.shownIndex = last;

    if (!this.scene.box.hidden) {
      // No node is ever in a state from the middle of a handler, but a tour may explain one.
      const period = { last: run.isTour ? last : run.endOfStep(last), since };
      const cards = timeline.cardsAt(period);
      const board = timeline.boardAt(period);
      this.scene.show(cards, { board, ringLegend: timeline.rings.legend });
    }

    const event = run.events[last];
    const position = run.isTour || !this.#isAtStop ? last : (this.stop.focus?.index ?? last);
    setChildren(this.#facts, `time: ${durationText(event?.at ?? 0)}`, this.#describeCutsAt(last));
    keepHeight(this.#facts);

    this.slider.value = String(position);
    this.slider.ariaValueText = event ? describe(run.events[position], this.display) : 'the start';
  }

  #createBox() {
    this.slider.min = String(this.stops[0].last);
    this.slider.max = String(this.#finalStop.last);
    this.slider.addEventListener('input', () => this.#slideTo(Number(this.slider.value)));

    const back = button('Back', () => this.back());
    const controls = element('div', { class: 'controls' }, back, this.slider, this.button);
    const parts = [this.scene.box, this.#facts, this.caption, controls];
    return element('section', { id: 'player', 'aria-label': 'Animation' }, ...parts);
  }

  get #finalStop() {
    return this.stops[this.stops.length - 1];
  }

  get #isAtStop() {
    return this.#beat === this.#beatOf(this.stop);
  }

  /** @param {Stop} stop */
  #beatOf(stop) {
    return this.timeline.beats.ofStop(stop);
  }

  /**
   * A tour's slider passes the captions, whereas that of a trace visits every event once.
   * @param {number} index
   */
  #slideTo(index) {
    const { isTour, events } = this.run;
    const stop = this.stops.find(({ focus, last }) =>
      isTour || !focus ? last === index : focus.index === index,
    );
    this.goTo(stop ?? { focus: events[index], last: index });
  }

  /**
   * Plays the last `beatCount` beats before a stop. Nobody can read and watch at once, so the
   * caption appears only when the motion has ended.
   * @param {Stop} stop
   * @param {number} beatCount
   */
  #moveTo(stop, beatCount) {
    this.stop = stop;
    this.shownIndex = null;
    this.caption.textContent = beatCount === maxPlayedBeats ? 'Skipping ahead…' : '';

    const usualSeconds = pace.secondsPerBeat * beatCount;
    const hurriedSeconds = pace.hurriedBaseSeconds + pace.hurriedSecondsPerBeat * beatCount;
    this.#animator.play(Math.min(usualSeconds, hurriedSeconds), (progress) => {
      if (progress === 1) this.#showCaption(stop);
      this.#draw(this.#beatOf(stop) - beatCount * (1 - progress), { isPlaying: progress < 1 });
      if (progress === 1) this.onRest();
    });
  }

  /**
   * @param {number} beat
   * @param {{isPlaying: boolean}} state
   */
  #draw(beat, { isPlaying }) {
    this.#beat = beat;
    this.#isPlaying = isPlaying;

    const last = this.timeline.beats.lastEventAt(beat);
    if (last !== this.shownIndex) this.showCards(last);
    setText(this.button, this.#buttonText());
    if (this.scene.box.hidden) return;

    const { focus } = this.stop;
    const hasReachedFocus = focus !== null && focus.index <= last;
    const frame = this.timeline.networkAt(beat, hasReachedFocus ? focus : null);
    this.scene.network.draw(frame, { isMoving: isPlaying });
  }

  #buttonText() {
    if (this.#isPlaying) return 'Pause';
    if (this.#beat >= this.#beatOf(this.#finalStop)) return 'Start over';
    if (!this.#isAtStop || this.stop === this.stops[0]) return 'Play';

    const isLastCaption = this.stop === this.stops.at(-2) && !this.#finalStop.focus;
    return isLastCaption ? 'Finish' : 'Next';
  }

  /** @param {Stop} stop */
  #showCaption(stop) {
    setChildren(this.caption, ...captionOf(this.run, stop, this.display));
    keepHeight(this.caption);
  }

  /** @param {number} last */
  #describeCutsAt(last) {
    const links = cutLinksAt(this.run, last);
    if (links.length === 0) return null;

    const { names } = this.display;
    const { isPartition, text } = describeCuts(links, this.run.head.nodes, (id) => names.tag(id));
    return span('fault', ` · ${isPartition ? 'partition' : 'cut links'}: ${text}`);
  }

  /** The boxes never shrink, so showing the fullest moments once leaves room for all of them. */
  #reserveHeight() {
    for (const stop of this.stops.slice(-measuredStopCount)) {
      this.#showCaption(stop);
      this.showCards(stop.last);
    }

    // A partition that is only half made has a longer description than a complete one.
    if (!this.timeline.cardWriter.isIllustratedTour) return;
    for (const { index } of this.run.log.find(['cut', 'heal'], Infinity)) this.showCards(index);
  }
}
