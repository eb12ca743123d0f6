// Opens each test's page in a frame, and collects the reports.

import { finishReport, started } from './support/report.js';
import { openFrame } from './support/user.js';

// The tests need a layout, but not the cost of painting it.
const invisibleFrame = { width: 1400, height: 760, style: 'opacity: 0' };

/** @type {string[]} the pages that tools/maintainer/selftest/view.cc has prepared */
const names = await started();

for (const name of names) {
  const { frame, inner } = await openFrame({ ...invisibleFrame, src: `${name}.html` });

  // A test delays its page's load event until it has finished (support/report.js).
  const result = inner.document.getElementById('selftest');
  if (result) {
    const copy = document.importNode(result, true);
    copy.id = name;
    document.body.append(copy);
  }
  frame.remove();
}
finishReport();
