// Plays both rounds of the story that opens the book.

import { find, findAll } from '../../../../../viewer/experiment/dom.js';
import { expect } from './problems.js';

/**
 * Presses a button and waits for the animation that it starts.
 * @param {HTMLElement} story
 * @param {string} label
 */
async function press(story, label) {
  const button = findAll('button', story).find((each) => each.textContent === label);
  if (!button?.onclick) throw new Error(`the opening story has no button "${label}"`);

  // Unlike click(), the handler returns a promise.
  await button.onclick(new PointerEvent('click'));
}

/**
 * Drops the bank's response so that the phone retries, and returns the resulting balance.
 * @param {HTMLElement} story
 */
async function provokeRetry(story) {
  await press(story, 'Pay the bill');
  await press(story, 'Deliver it');
  await press(story, 'Drop it');
  await press(story, 'Retry');
  await press(story, 'Deliver it');
  return find('.balance', story).textContent;
}

/**
 * Checks that a retry pays the bill twice without IDs, and only once with them.
 * @param {HTMLElement} story
 */
export async function checkStory(story) {
  const balanceWithoutIds = await provokeRetry(story);
  expect(balanceWithoutIds === '$40', `without IDs, the story ends with ${balanceWithoutIds}`);

  await press(story, 'Fix the bug');
  const balanceWithIds = await provokeRetry(story);
  expect(balanceWithIds === '$70', `with IDs, the story ends with ${balanceWithIds}`);

  // The audit that follows should see the story's ending.
  await press(story, 'Deliver it');
}
