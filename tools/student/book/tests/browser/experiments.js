// Checks that a lesson's experiment responds to its controls, and moves only when it should.

import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { nextAnimationFrame } from './frame.js';
import { expect } from './problems.js';

/** How long we watch a picture that must stand still. */
const framesOutOfView = 10;

/** A slow model may need a few seconds before its picture first changes. */
const maxFramesUntilStart = 300;

/**
 * With reduced motion, the clock is stopped. Even so, each button must change the picture, as must
 * the first unselected choice of an experiment that has no buttons.
 * @param {HTMLElement} form
 */
export function checkStoppedExperiment(form) {
  /** @type {HTMLElement | null} */
  const playButton = form.querySelector('.play');
  if (playButton) {
    const isStopped = playButton.offsetWidth === 0 && playButton.textContent !== 'Pause';
    expect(isStopped, 'the experiment ignores the preference for reduced motion');
  }

  /** @type {(HTMLButtonElement | HTMLInputElement)[]} */
  const controls = findAll('button:not(.play)', form);
  if (controls.length === 0) controls.push(find('input:not(:checked)', form));

  const picture = find('svg', form);
  for (const control of controls) {
    const label = control.textContent || control.value;
    const before = picture.innerHTML;
    control.click();

    expect(picture.innerHTML !== before, `"${label}" doesn't change the picture`);
    expect(!/NaN|undefined/.test(form.innerHTML), `"${label}" produces NaN or undefined`);
  }
}

/**
 * Whether the picture changes within this many frames.
 * @param {Window} window
 * @param {HTMLElement} picture
 * @param {number} frameCount
 */
async function movesWithin(window, picture, frameCount) {
  const before = picture.innerHTML;
  for (let frame = 0; frame < frameCount; frame++) {
    await nextAnimationFrame(window);
    if (picture.innerHTML !== before) return true;
  }
  return false;
}

/**
 * Without reduced motion, an experiment with a clock waits until it is in view, and then runs.
 * @param {Window} window a lesson that has just been opened
 */
export async function checkRunningExperiment(window) {
  const form = find('.experiment', window.document);
  const hasClock = form.querySelector('.play') !== null;
  if (!hasClock) return;

  const picture = find('svg', form);
  const movesOutOfView = await movesWithin(window, picture, framesOutOfView);
  expect(!movesOutOfView, 'the experiment runs while it is out of view');

  picture.scrollIntoView({ block: 'center' });
  const movesInView = await movesWithin(window, picture, maxFramesUntilStart);
  expect(movesInView, 'the experiment does not start when it comes into view');
}
