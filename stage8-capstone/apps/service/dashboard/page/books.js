// Controls the MapReduce job that closes the books, and shows its report.

import { announce, element, find } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';
import { countOf } from './format.js';
import { hasStage } from './stages.js';

/** @import {Books, Counts, Report, State} from './state.js' */

/** @typedef {{text: string, isBad?: boolean}} Summary */

/** The counts that mean trouble. */
const discrepancies = [
  { name: 'soldTwice', description: 'seats sold twice' },
  { name: 'chargedTwice', description: 'seats charged twice' },
  { name: 'paidForNothing', description: 'seats refused after payment' },
  { name: 'uncharged', description: 'sales without a charge' },
  { name: 'notInStore', description: "sales that the store doesn't hold" },
  { name: 'falselySoldOut', description: 'seats wrongly called sold out' },
  { name: 'unlogged', description: 'charges without a logged sale' },
  { name: 'lost', description: 'lost log records' },
  { name: 'damaged', description: 'damaged lines' },
];

/** The counts that the report lists for each section. */
const columns = [
  { name: 'sales', heading: 'sales' },
  { name: 'charges', heading: 'charges' },
  { name: 'unpaid', heading: 'taken but unpaid' },
  { name: 'unanswered', heading: 'charge unanswered' },
  { name: 'uncharged', heading: 'sold without a charge' },
  { name: 'notInStore', heading: 'not in the store' },
  { name: 'unlogged', heading: 'not logged' },
];

/**
 * @param {Report} report
 * @returns {Summary}
 */
function summarizeReport({ totals }) {
  const sales = countOf(totals.sales ?? 0, 'sale');
  const records = countOf(totals.records ?? 0, 'log record');
  const charges = countOf(totals.charges ?? 0, 'charge');

  // Neither a customer who hasn't finished her purchase nor a slow provider is a discrepancy.
  const unpaid = totals.unpaid ? ` ${countOf(totals.unpaid, 'seat')} taken but unpaid.` : '';
  const unanswered = totals.unanswered
    ? ` ${countOf(totals.unanswered, 'charge')} went through without a logged response.`
    : '';
  const overview = `${sales} in ${records}, and ${charges} in the ledger.${unanswered}${unpaid}`;

  const findings = discrepancies
    .filter(({ name }) => totals[name])
    .map(({ name, description }) => `${description}: ${totals[name]}`);

  if (findings.length > 0) {
    return { text: `${overview} Found ${findings.join('; ')}.`, isBad: true };
  }
  return { text: `${overview} The books balance with the store, and the logs have no gaps.` };
}

/**
 * @param {Books} books
 * @returns {Summary}
 */
function summarizeJob({ isRunning, progress = [], problem, report }) {
  if (isRunning) return { text: progress.at(-1) ?? '' };
  if (problem) return { text: problem, isBad: true };
  if (report) return summarizeReport(report);
  return { text: 'A MapReduce job checks the sales against the payments and the store.' };
}

/**
 * @param {string} title
 * @param {Counts} counts
 */
function renderRow(title, counts) {
  const cells = columns.map(({ name }) => element('td', {}, String(counts[name] ?? 0)));
  return element('tr', {}, element('td', {}, title), ...cells);
}

/** @param {Report} report */
function renderTable({ sections, totals }) {
  const headings = columns.map(({ heading }) => element('th', {}, heading));
  const header = element('tr', {}, element('th'), ...headings);
  const rows = Object.entries(sections).map(([title, counts]) => renderRow(title, counts));
  return element('tbody', {}, header, ...rows, renderRow('total', totals));
}

/** @param {Books} books */
function openReport({ report, progress = [] }) {
  if (!report) return;

  /** @type {HTMLDialogElement} */
  const dialog = find('#report');
  find('#report-summary').textContent = summarizeReport(report).text;
  find('table', dialog).replaceChildren(renderTable(report));
  find('pre', dialog).textContent = progress.join('\n');

  // The query keeps the browser from showing the previous job's picture.
  find('img', dialog).setAttribute('src', `/books/timeline.svg?${Date.now()}`);
  dialog.showModal();
}

/**
 * @param {string} selector
 * @param {{isEnabled: boolean, onClick: () => void}} behavior
 */
function updateButton(selector, { isEnabled, onClick }) {
  /** @type {HTMLButtonElement} */
  const button = find(selector);
  button.disabled = !isEnabled;
  button.onclick = onClick;
}

/** @param {State} state */
export function showBooks({ books, stages, night }) {
  const { isRunning, progress = [], report } = books;
  const hasPieces = hasStage(stages, 1) && hasStage(stages, 6);

  /** @type {Summary} */
  const summary = hasPieces ? summarizeJob(books) : { text: 'This needs stages 1 and 6.' };
  const status = find('#books-status');
  announce(status, summary.text);
  status.classList.toggle('bad', summary.isBad ?? false);

  // The first line of progress is about gathering the input, which precedes the workers.
  const hasWorkers = isRunning && progress.length > 1;

  updateButton('#close-books', {
    isEnabled: hasPieces && !isRunning && !night.progress,
    onClick: () => act('books', 'close'),
  });
  updateButton('#kill-worker', {
    isEnabled: hasWorkers,
    onClick: () => act('books', 'kill-worker'),
  });
  updateButton('#open-report', {
    isEnabled: report !== undefined,
    onClick: () => openReport(books),
  });
}
