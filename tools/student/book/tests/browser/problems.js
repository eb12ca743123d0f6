// Collects what the checks find, so that one failure doesn't hide the others.

/** @type {string[]} */
const problems = [];
let currentSubject = 'the browser';

/**
 * Records a problem with the current subject unless the condition holds.
 * @param {boolean} condition
 * @param {string} problem
 */
export function expect(condition, problem) {
  if (!condition) report(problem);
}

/**
 * Records a problem with the current subject.
 * @param {string} problem
 */
export function report(problem) {
  problems.push(`${currentSubject}: ${problem}`);
}

/**
 * Runs some checks, and attributes their problems and exceptions to a subject, such as a page.
 * @param {string} subject
 * @param {() => Promise<void>} runChecks
 */
export async function check(subject, runChecks) {
  const outerSubject = currentSubject;
  currentSubject = subject;
  try {
    await runChecks();
  } catch (error) {
    report(String(error));
  } finally {
    currentSubject = outerSubject;
  }
}

/** Sends the problems to the script check-accessibility, which then closes the browser. */
export function submitProblems() {
  return fetch('/', { method: 'POST', body: JSON.stringify(problems) });
}
