// Runs one animation at a time.

import { clamp } from './geometry.js';

/** Whether the reader has asked her system for fewer animations. */
export function prefersReducedMotion() {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

export class Animator {
  #nextFrame = 0;

  /**
   * Calls `draw` with a progress that grows from 0 to 1, or only with 1 if the reader prefers
   * reduced motion.
   * @param {number} seconds
   * @param {(progress: number) => void} draw
   */
  play(seconds, draw) {
    this.stop();
    if (seconds === 0 || prefersReducedMotion()) {
      draw(1);
      return;
    }

    const begin = performance.now();
    const durationMs = 1000 * seconds;

    /** @param {number} now */
    const drawFrame = (now) => {
      const progress = clamp((now - begin) / durationMs, 0, 1);

      // We request the next frame first, so that `draw` can cancel it by calling stop().
      if (progress < 1) this.#nextFrame = requestAnimationFrame(drawFrame);
      draw(progress);
    };
    drawFrame(begin);
  }

  /**
   * Calls `draw` for every frame until stop() is called.
   * @param {(elapsedMs: number) => void} draw takes the time since the previous frame
   */
  loop(draw) {
    this.stop();

    let previous = performance.now();
    const drawFrame = () => {
      const now = performance.now();
      const elapsedMs = now - previous;
      previous = now;

      this.#nextFrame = requestAnimationFrame(drawFrame);
      draw(elapsedMs);
    };
    drawFrame();
  }

  stop() {
    cancelAnimationFrame(this.#nextFrame);
  }
}
