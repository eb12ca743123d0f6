// Tests the text alternatives and the boxes of each kind of drawing.

/** @import {DrawingOptions} from '../page/drawings/fields.js' */
import { BoxLabels } from '../page/drawings/box_labels.js';
import { drawFields, fieldTable } from '../page/drawings/fields.js';
import { parseJson } from '../page/json/parse.js';
import { Citations } from '../page/run/citations.js';
import { findAll } from '../page/util/dom.js';
import { range, unique } from '../page/util/lists.js';
import { displayWith } from './support/displays.js';
import {
  assert,
  assertEqual,
  assertIncludes,
  check,
  finishReport,
  started,
} from './support/report.js';

await started();

/**
 * Draws the field x of each view.
 * @param {DrawingOptions} options
 * @param {object[]} views
 */
function draw(options, views, cited = new Citations()) {
  const subjects = views.map((view, index) => ({
    id: index + 1,
    name: '',
    view: parseJson(JSON.stringify(view)),
  }));

  const display = displayWith({ fields: { x: options } }, {}, { cited });
  const [field] = drawFields(subjects, [1, 2, 3], display);
  return field;
}

/** @type {DrawingOptions} */
const log = { as: 'log', term: 'term', text: 'text', first: 'first', committed: 'commit' };

/** @type {{options: DrawingOptions, view: object, words: string | undefined}[]} */
const examples = [
  {
    options: log,
    view: { first: 2, x: [{ term: 1 }, { term: 3 }], status: { commit: 2 } },
    words: 'index 1, compacted; index 2, term 1, committed; index 3, term 3',
  },
  {
    options: { ...log, base: 0 },
    view: { first: 0, x: 2, commit: 1 },
    words: 'index 0, committed; index 1',
  },
  {
    options: { ...log, index: 'slot' },
    view: { x: [{ slot: 3, term: 2 }] },
    words: 'index 3, term 2',
  },
  {
    options: { ...log, index: 'slot' },
    view: { x: [{ slot: 2, term: 2 }], commit: 1 },
    words: 'index 1, compacted; index 2, term 2',
  },
  {
    options: { ...log, index: 'slot', base: 0 },
    view: { x: [{ slot: 0, term: 2 }], commit: 1 },
    words: 'index 0, term 2, committed',
  },
  { options: log, view: { x: 'no log' }, words: undefined },
  {
    options: { as: 'members', majority: true },
    view: { x: [1, 2, 3, 4] },
    words: '1, 2, 3, 4 majority: 3 of 4',
  },
  {
    options: { as: 'members', status: 'is' },
    view: { x: { 2: { is: 'suspect' } } },
    words: '2 suspect',
  },
  {
    // After a marker, the command has the count 2 and the ids 1 and 3, in four bytes each.
    options: { as: 'members', encoded_in: 'log' },
    view: { log: [{ command: '!\x02\0\0\0\x01\0\0\0\x03\0\0\0' }, { command: 'a command' }] },
    words: '1, 3',
  },
  { options: { as: 'ring', size: 8 }, view: { x: [[2], [5, 7]] }, words: '2, 5, 7' },
  { options: { as: 'queue' }, view: { x: ['a', 'b'] }, words: '2 queued, a, b' },
  { options: { as: 'vector' }, view: { x: { 2: 5 } }, words: '0 from 1, 5 from 2, 0 from 3' },
];

for (const { options, view, words } of examples) {
  check(`${JSON.stringify(view)} as ${options.as}`, () => {
    assertEqual(draw(options, [view])?.rows[0].words, words);
  });
}

check('a committed entry that was truncated is missing rather than compacted', () => {
  const intact = { first: 1, x: [{ term: 1 }, { term: 1 }], commit: 2 };
  const truncated = { first: 1, x: [], commit: 2 };
  /** @type {DrawingOptions} */
  const withoutFirst = { as: 'log', term: 'term', committed: 'commit' };

  for (const options of [log, withoutFirst]) {
    const { rows, legend } = draw(options, [intact, truncated]);
    assertEqual(rows[1].words, 'empty');
    assertEqual(legend, 'each box shows its term; a bar means committed');
  }
});

check('a log of which a view has only the length gets its terms from the variables', () => {
  const display = displayWith({ fields: { x: log } }, {}, { cited: new Citations() });
  /** @param {object} members */
  const wordsWith = (members) => {
    const subject = {
      id: 1,
      name: '',
      view: parseJson('{"x":2}'),
      members: JSON.stringify(members),
    };
    return drawFields([subject], [1], display)[0].rows[0].words;
  };

  const entries = [{ term: 1 }, { term: 3 }];
  const withTerms = 'index 1, term 1; index 2, term 3';
  assertEqual(wordsWith({ raft_: { entries_: entries }, votes_: [1, 2] }), withTerms);
  assertEqual(wordsWith({ log_: [{ term: 0 }, ...entries] }), withTerms);

  const withoutTerms = 'index 1; index 2';
  assertEqual(wordsWith({ log_: entries.slice(1) }), withoutTerms);
  assertEqual(wordsWith({ waiting_: entries }), withoutTerms);
  assertEqual(wordsWith({ log_: entries, old_log_: entries }), withoutTerms);
});

check('long logs stay aligned, and keep their first conflict', () => {
  const conflictIndex = 40;
  const long = range(500).map((position) => ({ term: position + 1 < conflictIndex ? 1 : 2 }));
  const short = range(90).map(() => ({ term: 1 }));
  const table = document.body.appendChild(fieldTable(draw(log, [{ x: long }, { x: short }])));

  const boxes = findAll(table, `[title^="index ${conflictIndex},"]`);
  const [one, other] = boxes.map((box) => Math.round(box.getBoundingClientRect().left));
  assert(one > 0, 'the conflict is not shown');
  assertEqual(one, other);
});

check('terms 1 and 9 have different colors', () => {
  const { picture } = draw(log, [{ x: [{ term: 1 }, { term: 9 }] }]).rows[0];
  const hues = findAll(picture, '.box').map(({ style }) => style.getPropertyValue('--hue'));
  assertEqual(unique(hues).length, 2);
});

check('a long log keeps the index and the value that a violation cites', () => {
  const entries = range(99).map((position) => ({ term: 1, text: `c${position + 1}` }));
  const cited = new Citations({ indexes: [24], values: ['c7'] });
  const [{ words }] = draw(log, [{ x: entries }], cited).rows;

  assertIncludes(words, 'index 7,');
  assertIncludes(words, 'index 24,');
});

check('different commands get different labels', () => {
  const labels = new BoxLabels();
  const expectedLabels = {
    'command 3 xxxxxxx': 'c3',
    'command 9 xxx': 'c9',
    'command 9': 'co…2',
    xxxxxxx12: 'x12',
    'a long text': 'a lo…',
    'a long test': 'a …2',
  };

  for (const [text, label] of Object.entries(expectedLabels)) assertEqual(labels.of(text), label);
});

finishReport();
