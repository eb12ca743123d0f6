// Turns the embedded data into runs, and decides how to display them.

/** @import {Part} from '../part.js' */
/** @import {RunData} from '../run/recording.js' */
import { createDisplay } from '../display.js';
import { Citations } from '../run/citations.js';
import { noNode } from '../run/events.js';
import { Run } from '../run/run.js';
import { Simplifier } from '../run/simplify.js';
import { readTrace } from '../run/trace.js';
import { Names } from '../text/names.js';
import { Moment, unlessFieldsDiffer } from '../topics/moment.js';

/** The query with which a failure's page shows the run without simplifications. */
export const exactQuery = '?exact';

/**
 * Returns the runs, the display that they share, and a note on each simplification.
 * @param {RunData[]} recordedRuns
 * @param {Part} part
 */
export function loadRuns(recordedRuns, part) {
  /** @type {string[]} */
  const simplifications = [];
  const maySimplify = recordedRuns.length === 1 && location.search !== exactQuery;

  const runs = recordedRuns.map((data) => {
    const trace = readTrace(data.exports.jsonl.text);
    if (maySimplify && trace.head.violation && part.topic.cards) {
      const simplifier = new Simplifier(trace);
      simplifier.apply(trace, data);
      simplifications.push(...simplifier.notes);
    }

    return new Run(trace, data);
  });

  const [first] = runs;
  const display = createDisplay({
    part,
    page: first.isTour ? 'tour' : 'trace',
    names: new Names(new Map(runs.flatMap((run) => nounsOf(run, part)))),
    cited: Citations.of(first),
  });
  return { runs, display, simplifications };
}

/**
 * A tour declares what its nodes are. In any other run, the topic has to tell from their behavior.
 * @param {Run} run
 * @param {Part} part
 * @returns {[number, string][]}
 */
function nounsOf(run, part) {
  if (run.isTour) return run.head.nodes.map((id) => [id, part.nounOf(id)]);

  return endOf(run, part)
    .ofEachNode()
    .map((end) => [end.id, unlessFieldsDiffer(() => part.topic.nounOf?.(end)) ?? part.commonNoun]);
}

/**
 * Returns the end of a run for a topic to examine, while the nodes have no names yet.
 * @param {Run} run
 * @param {Part} part
 */
function endOf(run, part) {
  const names = new Names(new Map());
  const display = createDisplay({ part, page: 'trace', names, cited: Citations.of(run) });
  return new Moment(run.log, display, run.events.length - 1, noNode);
}
