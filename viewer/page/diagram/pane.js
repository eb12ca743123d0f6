// A scrollable space-time diagram of one run, in which the reader can select an event.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
/** @import {Filter} from './filter.js' */
/** @import {Target} from './paint/paint.js' */
import { Inspector } from '../inspector/inspector.js';
import { relationTo } from '../run/causality.js';
import { byId, element } from '../util/dom.js';
import { Layout } from './layout/layout.js';
import { headingHeight } from './paint/headings.js';
import { paint } from './paint/paint.js';
import { contextOf } from './paint/pen.js';
import { hideTooltip, showTooltip } from './tooltip.js';

const fadedOpacity = 0.16;

/** A click selects a line if it is within half of this distance. */
const clickTolerance = 12;

/** reveal() scrolls if an event is closer than this to an edge. */
const comfortMargin = { top: 40, bottom: 80, left: 36, right: 60 };

export class Pane {
  /** @type {RunEvent | null} */
  chosen = null;
  /** @type {Set<RunEvent>} the matches of the search */
  found = new Set();
  /** @type {Set<RunEvent>} the events that a compared run doesn't have */
  unmatched = new Set();
  /** @type {number | null} the index of the first event that differs from a compared run */
  divergence = null;

  /** @type {Target[]} */
  #targets = [];
  #fadesUnrelated = false;
  #isPaintPending = false;

  /**
   * Adds the pane to the page.
   * @param {Run} run
   * @param {Display} display
   * @param {Filter} filter
   * @param {(event: RunEvent | null) => void} onClick
   */
  constructor(run, display, filter, onClick) {
    this.run = run;
    this.display = display;
    this.filter = filter;
    this.layout = new Layout(run, filter, display.names);
    this.inspector = new Inspector(run, display.names);

    this.canvas = this.#createCanvas(onClick);

    // The canvas is only as high as the screen. It sticks inside a spacer as high as the diagram.
    this.spacer = element('div', { class: 'spacer' }, this.canvas);
    const role = run.isGame ? 'group' : 'application';
    this.scroller = element('div', { class: 'scroller', tabindex: 0, role }, this.spacer);
    this.scroller.ariaLabel = 'The run';
    this.scroller.addEventListener('scroll', () => this.requestPaint());

    this.caption = element('div', { class: 'caption' });
    this.box = element('section', { class: 'pane' }, this.caption, this.scroller);
    byId('panes').append(this.box);

    new ResizeObserver(() => this.resize()).observe(this.scroller);
    this.resize();
  }

  /** Applies a changed filter, keeping the events near the top where they are. */
  rearrange() {
    const { rows } = this.layout;
    const { scrollTop } = this.scroller;
    const topInstant = rows.instants.at(rows.instantPositionAt(scrollTop + comfortMargin.top));
    const anchor = topInstant?.events[0];
    const offset = rows.y(anchor) - scrollTop;

    this.layout = new Layout(this.run, this.filter, this.display.names);
    this.resize();
    this.scroller.scrollTop = this.layout.rows.y(anchor) - offset;
  }

  /** Adapts the layout and the canvas to the pane's current size. */
  resize() {
    this.layout.fitInto(this.scroller.clientWidth);

    const { lanes, rows } = this.layout;
    this.spacer.style.width = `${lanes.width}px`;
    this.spacer.style.height = `${rows.height + headingHeight}px`;
    this.canvas.style.width = `${lanes.width}px`;
    this.canvas.style.height = `${this.scroller.clientHeight}px`;
    this.requestPaint();
  }

  /** Paints in the next frame, however often this is called until then. */
  requestPaint() {
    if (this.#isPaintPending) return;

    this.#isPaintPending = true;
    requestAnimationFrame(() => this.paintNow());
  }

  paintNow() {
    this.#isPaintPending = false;
    this.#targets = paint(this);
  }

  /**
   * Selects an event, or ends the selection.
   * @param {RunEvent | null} event
   * @param {{fadesUnrelated?: boolean}} options whether to fade what is concurrent with the event
   */
  choose(event, { fadesUnrelated = true } = {}) {
    this.chosen = event;
    this.#fadesUnrelated = fadesUnrelated && event !== null && this.run.laneOf(event) >= 0;
    this.requestPaint();
  }

  /**
   * Whether any of the events is the chosen one.
   * @param {...(RunEvent | null)} events
   */
  isChosen(...events) {
    return this.chosen !== null && events.includes(this.chosen);
  }

  /**
   * Events that are concurrent with the chosen one fade, unless they are witnesses.
   * @param {RunEvent} event
   */
  opacityOf(event) {
    const { run, chosen } = this;
    if (!chosen || !this.#fadesUnrelated || run.witnesses.includes(event)) return 1;

    const hasClock = run.laneOf(event) >= 0 || event.kind === 'lose';
    return hasClock && relationTo(run, chosen, event) === 'concurrent' ? fadedOpacity : 1;
  }

  /**
   * Scrolls to the event unless it is comfortably visible already.
   * @param {RunEvent} event
   */
  reveal(event) {
    const { scrollTop, clientHeight } = this.scroller;
    const y = this.layout.rows.y(event) - scrollTop;

    if (y < comfortMargin.top || y > clientHeight - comfortMargin.bottom) {
      this.center(event);
    } else {
      this.#revealSideways(event);
    }
  }

  /**
   * Scrolls the event to the middle of the pane.
   * @param {RunEvent | undefined} event undefined stands for the end of the run
   */
  center(event) {
    this.scroller.scrollTop = this.layout.rows.y(event) - this.scroller.clientHeight / 2;
    if (event) this.#revealSideways(event);
    this.requestPaint();
  }

  /** @param {(event: RunEvent | null) => void} onClick */
  #createCanvas(onClick) {
    const alternative = this.run.isGame
      ? 'The list of moves describes it.'
      : 'The up and down arrow keys read its events.';
    const canvas = element('canvas', { role: 'img' });
    canvas.ariaLabel = `Space-time diagram. ${alternative}`;

    canvas.addEventListener('click', (click) => onClick(this.#eventAt(click)));
    canvas.addEventListener('mousemove', (move) => this.#hover(move));
    canvas.addEventListener('mouseleave', hideTooltip);
    return canvas;
  }

  /** @param {RunEvent} event */
  #revealSideways(event) {
    const { layout, scroller } = this;
    const x = layout.rows.isShown(event) ? layout.eventX(event) : null;
    if (x === null) return;

    const left = scroller.scrollLeft + layout.lanes.axisWidth + comfortMargin.left;
    const right = scroller.scrollLeft + scroller.clientWidth - comfortMargin.right;
    if (x < left || x > right) scroller.scrollLeft = x - scroller.clientWidth / 2;
  }

  /** @param {MouseEvent} pointer */
  #hover(pointer) {
    const event = this.#eventAt(pointer);
    this.canvas.style.cursor = event ? 'pointer' : '';
    if (event) {
      showTooltip(this.run, event, this.display.names, pointer);
    } else {
      hideTooltip();
    }
  }

  /**
   * Returns the event of the topmost shape under the pointer. A bar stands for its call, and an
   * arrow for the event at which it starts.
   * @param {MouseEvent} pointer
   */
  #eventAt({ offsetX, offsetY }) {
    const x = offsetX * devicePixelRatio;
    const y = offsetY * devicePixelRatio;

    const context = contextOf(this.canvas);
    context.save();
    context.translate(0, headingHeight - this.scroller.scrollTop);
    context.lineWidth = clickTolerance;
    const target = this.#targets.findLast(
      ({ path }) => context.isPointInPath(path, x, y) || context.isPointInStroke(path, x, y),
    );
    context.restore();

    return target?.event ?? null;
  }
}
