// The browser's half of a test in browser.h. A test is a module that awaits its steps in order, and
// then calls finish().

const pollIntervalMs = 10;

/** This is shorter than step_timeout in browser.h, so that we get to report what went wrong. */
const timeoutSeconds = 180;

/**
 * @param {string} address
 * @param {string} body
 */
function post(address, body) {
  return fetch(address, { method: 'POST', body });
}

/**
 * Runs one step of the test. An exception fails the step and ends the test.
 * @param {string} claim
 * @param {() => Promise<void>} run
 */
export async function step(claim, run) {
  await post('/next', claim);

  try {
    await run();
  } catch (error) {
    // biome-ignore lint/performance/useDomNodeTextContent: we want only what is visible
    const visibleText = document.body.innerText.replace(/\s+/g, ' ').trim();
    await post('/failed', visibleText ? `${error}; the page says: ${visibleText}` : `${error}`);
    throw error;
  }
}

/** Tells the test's program that there are no more steps. */
export function finish() {
  return post('/next', '');
}

/**
 * Fails the current step unless the condition holds.
 * @param {boolean} condition
 * @param {string} problem
 */
export function expect(condition, problem) {
  if (!condition) throw new Error(problem);
}

/** Lets the page's own timers and requests make progress. */
export function pause() {
  return new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
}

/**
 * Polls until the condition holds. If it never does, the failure quotes its source code.
 * @param {() => boolean | Promise<boolean>} condition
 */
export async function waitUntil(condition) {
  const deadline = Date.now() + 1000 * timeoutSeconds;

  while (!(await condition())) {
    expect(Date.now() < deadline, `timed out after ${timeoutSeconds} s waiting for ${condition}`);
    await pause();
  }
}
