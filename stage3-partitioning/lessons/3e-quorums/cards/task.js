// The task of 3e's sandbox: make siblings while a replica is missing, and replace them.

/** @import {RunEvent} from '../../../../viewer/page/run/events.js' */
/** @import {Moment} from '../../../../viewer/page/topics/moment.js' */
/** @import {Isolation, Task} from '../../../../viewer/page/topics/tasks.js' */
import { between } from '../../../../viewer/page/topics/progress.js';
import { isDuring, isolationsOf } from '../../../../viewer/page/topics/tasks.js';
import { requestsOf, valueWords } from './replicas.js';

/**
 * @typedef {object} Evidence
 * @property {Isolation} isolation
 * @property {RunEvent} siblings the result of a read
 * @property {RunEvent} final likewise
 */

const writers = [9, 21];
const otherReplicas = [4, 37];

/** @type {Task<Evidence>} */
export const task = {
  steps: [
    {
      text: 'Isolate one of the three replicas, other than N21.',
      find: (at) =>
        isolationsOf(at)
          .filter(({ node }) => otherReplicas.includes(node))
          .map((isolation) => ({ isolation })),
    },
    {
      text: 'While it is cut off, write x at both N9 and N21. Then read x, and look at the siblings.',
      find: readsWithSiblings,
      missed: (at, { isolation }) => {
        const hasBothWrites = valuesStoredDuring(at, isolation).every(({ length }) => length > 0);
        if (!isolation.end || hasBothWrites) return undefined;
        return `${at.tag(isolation.node)} was back in contact before both writes had succeeded.`;
      },
    },
    {
      text: 'At the node that has read, replace the siblings with a capital letter, and read again.',
      find: readsOfReplacement,
    },
  ],
  outcome: (at, { isolation, siblings, final }) =>
    `Although ${at.tag(isolation.node)} was isolated, both writes succeeded. A read returned the ` +
    `siblings ${valueWords(siblings.content.values)}, and after they were replaced, ` +
    `${valueWords(final.content.values)}.`,
  lesson:
    'Two of three replicas make a quorum, so one may be missing. Writes that know nothing of ' +
    'each other are all kept, until a write that has seen them replaces them.',
};

/**
 * Returns the values that each of the writers has stored entirely within the isolation.
 * @param {Moment} at
 * @param {Isolation} isolation
 * @returns {string[][]}
 */
function valuesStoredDuring(at, isolation) {
  return writers.map((id) => {
    const writes = requestsOf(at.of(id)).filter(
      ({ input, end }) =>
        end?.name === 'Stored' && isDuring(input, isolation) && isDuring(end, isolation),
    );
    return writes.map(({ input }) => input.content.value);
  });
}

/**
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function readsWithSiblings(at, { isolation }) {
  const stored = valuesStoredDuring(at, isolation);
  const reads = at
    .all('emit GetResult')
    .filter(({ content }) =>
      stored.every((values) => values.some((value) => content.values.includes(value))),
    );
  return reads.map((siblings) => ({ siblings }));
}

/**
 * Finds a read that shows the value of a write with the siblings' context, but none of them.
 * @param {Moment} at
 * @param {Evidence} evidence
 */
function readsOfReplacement(at, { siblings }) {
  const { context, values: replaced } = siblings.content;
  const replacement = between(at.of(siblings.node).own('input Put'), siblings).find(
    ({ content }) => content.context === context,
  );
  if (!replacement) return [];

  const final = between(at.all('emit GetResult'), replacement).find(({ content }) => {
    /** @type {string[]} */
    const values = [...content.values];
    return (
      values.includes(replacement.content.value) && !values.some((each) => replaced.includes(each))
    );
  });
  return final ? [{ final }] : [];
}
