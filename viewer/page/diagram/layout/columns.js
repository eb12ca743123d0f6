// Decides which lanes the diagram shows, and which of them share a column.

/** @import {Run} from '../../run/run.js' */
/** @import {Names} from '../../text/names.js' */
/** @import {Filter} from '../filter.js' */
import { range } from '../../util/lists.js';

/**
 * @typedef {object} Column
 * @property {'client' | 'group' | 'node'} kind
 * @property {string} name
 * @property {number[]} lanes positions in Run.lanes; only a group has several
 */

/**
 * Returns the columns from left to right: clients, folded groups, and the remaining nodes.
 * @param {Run} run
 * @param {Filter} filter
 * @param {Names} names
 * @returns {Column[]}
 */
export function findColumns(run, filter, names) {
  const shown = range(run.lanes.length).filter((lane) => filter.showsLane(run.lanes[lane]));
  const clientLanes = shown.filter((lane) => run.lanes[lane].isClient);
  const nodeLanes = shown.filter((lane) => !run.lanes[lane].isClient);
  const groups = filter.foldsGroups ? run.head.groups : [];

  /** @param {number} lane */
  const groupOf = (lane) => groups.find(({ nodes }) => nodes.includes(run.lanes[lane].id));

  /** @type {Column[]} */
  const columns = [];
  for (const lane of clientLanes) {
    columns.push({ kind: 'client', name: names.client(run.lanes[lane].id), lanes: [lane] });
  }

  for (const group of groups) {
    const lanes = nodeLanes.filter((lane) => groupOf(lane) === group);
    if (lanes.length > 0) columns.push({ kind: 'group', name: group.name, lanes });
  }

  for (const lane of nodeLanes.filter((each) => !groupOf(each))) {
    columns.push({ kind: 'node', name: names.full(run.lanes[lane].id), lanes: [lane] });
  }
  return columns;
}
