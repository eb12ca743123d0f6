// Opens each test's page in a frame, and collects the reports.

import { finishReport, started } from './support/report.js';
import { openFrame } from './support/user.js';

/** @type {string[]} */
const names = await started();

for (const name of names) {
  // The tests need a layout, but not the cost of painting it.
  const attributes = { src: `${name}.html`, width: 1400, height: 760, style: 'opacity: 0' };
  const { frame, inner } = await openFrame(attributes);

  const result = inner.document.getElementById('selftest');
  if (result) {
    const copy = document.importNode(result, true);
    copy.id = name;
    document.body.append(copy);
  }
  frame.remove();
}
finishReport();
