// Records the results of a browser test in the page, from which `./lab test view` reads them.

/** @type {string[]} */
const lines = [];
/** @type {unknown[]} */
const errors = [];

// The browser prints the page once it has loaded. Holding a document open delays that moment.
const heldDocument = document.body.appendChild(document.createElement('iframe')).contentDocument;
heldDocument?.open();

addEventListener('unhandledrejection', ({ reason }) => errors.push(reason));
addEventListener('error', ({ message }) => {
  errors.push(message);

  // The error may have ended the test itself, in which case nothing else would release the page.
  finishReport();
});

/**
 * Waits for the page under test to start, and returns its `window.ready`.
 * @param {Window} page
 * @returns {Promise<any>}
 */
export async function started(page = window) {
  return /** @type {Window & {ready?: unknown}} */ (page).ready;
}

/**
 * Runs a test, which fails by throwing.
 * @param {string} claim
 * @param {() => void} test
 */
export function check(claim, test) {
  try {
    test();
    lines.push(`PASS ${claim}`);
  } catch (error) {
    const details = error instanceof Error ? error.stack : error;
    lines.push(`FAIL ${claim}: ${String(details).replaceAll('\n', ' ')}`);
  }
}

/**
 * Adds a measurement that decides nothing.
 * @param {string} text
 */
export function inform(text) {
  lines.push(`INFO ${text}`);
}

/**
 * Fails the current check unless the condition holds.
 * @param {unknown} condition
 * @param {string} problem
 * @returns {asserts condition}
 */
export function assert(condition, problem) {
  if (!condition) throw new Error(problem);
}

/**
 * Compares values by their JSON.
 * @param {unknown} actual
 * @param {unknown} expected
 */
export function assertEqual(actual, expected) {
  const actualJson = JSON.stringify(actual);
  const expectedJson = JSON.stringify(expected);
  assert(actualJson === expectedJson, `it is ${actualJson}, not ${expectedJson}`);
}

/**
 * Asserts that a text exists and contains another one.
 * @param {string | null | undefined} text
 * @param {string} part
 */
export function assertIncludes(text, part) {
  assert(text?.includes(part), `it doesn't say "${part}" but "${text}"`);
}

/**
 * Asserts that an action fails.
 * @param {() => unknown} action
 */
export function assertThrows(action) {
  try {
    action();
  } catch {
    return;
  }
  throw new Error("it doesn't throw");
}

/** Puts the results into the page, and lets it finish loading. */
export function finishReport() {
  check('no handler of the page has failed', () => assert(errors.length === 0, errors.join(' ')));

  const result = document.createElement('pre');
  result.id = 'selftest';
  result.textContent = `\n\n${lines.join('\n')}\nDONE\n`;
  document.body.append(result);
  heldDocument?.close();
}
