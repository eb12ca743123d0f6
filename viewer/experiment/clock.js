// Makes time pass in an experiment, as long as its picture is in view and the reader hasn't paused
// it. For a reader who prefers reduced motion, time passes only at the press of a button.

/** @import {Panel} from './panel.js' */

/**
 * @typedef {object} ClockOptions
 * @property {(ms: number) => void} advance moves the model forward in time
 * @property {number} speed the model's milliseconds per real millisecond
 * @property {{label: string, ms: number}} skip the button that jumps ahead
 */

/** A hidden tab gets no frames, and shouldn't make up for all of them when it returns. */
const maxFrameMs = 100;

/** @param {Element} element */
function isInView(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

export class Clock {
  #panel;
  #options;
  #playButton;
  #isPlaying = false;
  #frameRequest = 0;

  /**
   * Adds the clock's two buttons to the panel.
   * @param {Panel} panel
   * @param {ClockOptions} options
   */
  constructor(panel, options) {
    this.#panel = panel;
    this.#options = options;

    this.#playButton = panel.addButton('Play', () => this.#setPlaying(!this.#isPlaying));
    this.#playButton.classList.add('play');
    panel.addButton(options.skip.label, () => options.advance(options.skip.ms));
  }

  get isPlaying() {
    return this.#isPlaying;
  }

  /** Starts playing, unless the reader prefers reduced motion. */
  start() {
    const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
    reducedMotion.addEventListener('change', () => this.#setPlaying(false));
    this.#setPlaying(!reducedMotion.matches);
  }

  /** @param {boolean} isPlaying */
  #setPlaying(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#playButton.textContent = isPlaying ? 'Pause' : 'Play';

    // While the clock runs, the summary changes too often to be read aloud.
    this.#panel.summary.ariaLive = isPlaying ? 'off' : 'polite';

    cancelAnimationFrame(this.#frameRequest);
    if (isPlaying) this.#requestFrame();
  }

  /** @param {number} [previousTime] the time of the previous frame, unless this is the first */
  #requestFrame(previousTime) {
    this.#frameRequest = requestAnimationFrame((time) => {
      if (previousTime !== undefined && isInView(this.#panel.picture)) {
        const elapsedMs = Math.min(time - previousTime, maxFrameMs);
        this.#options.advance(elapsedMs * this.#options.speed);
        this.#panel.redraw();
      }

      this.#requestFrame(time);
    });
  }
}
