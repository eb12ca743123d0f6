// What becomes of the logs: the records of one purchase in two orders, and the books.

// The event that has to precede each of the others.
const causes = {
  forwarded: 'received', charging: 'forwarded', charged: 'charging', confirmed: 'charged', answered: 'confirmed',
};

// Lists the records, and flags each one that comes before its cause.
function listRecords(id, records, timeOf) {
  const events = records.map(({event}) => event);
  document.getElementById(id).replaceChildren(...records.map((record, i) => {
    const item = document.createElement('li');
    item.textContent = `${record.event}${record.isLate ? '*' : ''} ${timeOf(record)}\n${record.server}`;
    if (events.indexOf(causes[record.event]) > i) {
      item.className = 'early';
      item.title = `This appears before its cause, "${causes[record.event]}."`;
    }
    return item;
  }));
}

function titleOfPurchase(purchase, hasLogs) {
  if (!purchase) return hasLogs ? 'Buy a seat to see its log records here.' : 'Without stage 1, there are no logs.';

  const title = `the records of seat ${purchase.seat} in section ${purchase.section}, with their times in ms`;
  return purchase.records.some(({isLate}) => isLate) ? title + ' (* stamped too late to pass on)' : title;
}

function showPurchase({purchase, stages}) {
  document.getElementById('purchase-title').textContent = titleOfPurchase(purchase, stages[0].origin !== 'missing');

  const records = purchase?.records || [];
  const origin = Math.min(...records.map(({wallUs}) => wallUs));
  const relative = microseconds => Math.round((microseconds - origin) / 1000);
  listRecords('by-wall-clock', records.toSorted((a, b) => a.wallUs - b.wallUs), ({wallUs}) => relative(wallUs));

  const stamped = records.filter(({timeUs}) => timeUs !== 0).sort((a, b) => a.timeUs - b.timeUs || a.counter - b.counter);
  listRecords('by-hybrid-clock', stamped, ({timeUs, counter}) => `${relative(timeUs)}+${counter}`);
}

// The counts of pieces/books_job.h that mean trouble.
const discrepancies = {
  unpaid: 'sales without a charge',
  unlogged: 'charges without a logged sale',
  chargedTwice: 'orders charged twice',
  soldTwice: 'seats sold twice',
  lost: 'lost log records',
  damaged: 'damaged lines',
};

// Returns the report in a sentence or two, and whether the books balance.
function summarize({sales = 0, charges = 0, records = 0, ...counts}) {
  const found = Object.keys(discrepancies).filter(name => counts[name] > 0);
  const totals = `${countOf(sales, 'sale')} in ${countOf(records, 'log record')}, and ${countOf(charges, 'charge')} in the ledger.`;
  if (!found.length) return [totals + ' The books balance, and no record is missing.', true];
  return [`${totals} Found ${found.map(name => `${discrepancies[name]}: ${counts[name]}`).join('; ')}.`, false];
}

function describeBooks({isRunning, progress, problem, report}, hasPieces) {
  if (!hasPieces) return ['This needs stages 1 and 6.', true];
  if (isRunning) return [progress.at(-1), true];
  if (problem) return [problem, false];
  return report ? summarize(report.totals) : ["A MapReduce job checks the logs against the payment provider's ledger.", true];
}

function openReport({report, progress}) {
  const dialog = document.getElementById('report');
  const columns = {sales: 'sales', charges: 'charges', unpaid: 'unpaid', unlogged: 'not logged'};
  const table = dialog.querySelector('table');
  const addRow = (tag, texts) => table.insertRow().append(
    ...texts.map(textContent => Object.assign(document.createElement(tag), {textContent})));

  table.replaceChildren();
  addRow('th', ['', ...Object.values(columns)]);
  for (const [name, counts] of [...Object.entries(report.sections), ['total', report.totals]]) {
    addRow('td', [name, ...Object.keys(columns).map(column => counts[column] || 0)]);
  }

  document.getElementById('report-summary').textContent = summarize(report.totals)[0];
  dialog.querySelector('img').src = '/books/timeline.svg?' + Date.now();
  dialog.querySelector('pre').textContent = progress.join('\n');
  dialog.showModal();
}

function showBooks({books, stages}) {
  const hasPieces = [1, 6].every(number => stages[number - 1].origin !== 'missing');
  const [text, isFine] = describeBooks(books, hasPieces);
  const status = document.getElementById('books-status');
  if (status.textContent !== text) status.textContent = text;
  status.classList.toggle('bad', !isFine);

  const setUp = (id, isEnabled, onclick) => Object.assign(document.getElementById(id), {disabled: !isEnabled, onclick});
  const hasWorkers = books.isRunning && books.progress.length > 1;
  setUp('close-books', hasPieces && !books.isRunning, () => act('books', 'close'));
  setUp('kill-worker', hasWorkers, () => act('books', 'kill-worker'));
  setUp('open-report', books.report, () => openReport(books));
}
