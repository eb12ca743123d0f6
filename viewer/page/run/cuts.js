// Works out which links are cut, and describes them.

/** @import {Run} from './run.js' */

/** @typedef {[from: number, to: number]} Link the ids of a sender and a receiver */

const maxListedLinks = 3;

/**
 * Returns the links between the run's nodes that are cut after the event at `index`.
 * @param {Run} run
 * @param {number} index
 */
export function cutLinksAt(run, index) {
  const { nodes } = run.head;

  /** @type {Map<string, Link>} */
  const links = new Map();
  for (const { kind, node, peer } of run.log.find(['cut', 'heal'], index)) {
    if (!nodes.includes(node) || !nodes.includes(peer)) continue;

    if (kind === 'cut') {
      links.set(`${node} ${peer}`, [node, peer]);
    } else {
      links.delete(`${node} ${peer}`);
    }
  }
  return [...links.values()];
}

/**
 * Returns a text such as "1 2 | 3 4 5" if the links partition the nodes, and otherwise a list such
 * as "1⇸5 2⇹3".
 * @param {Link[]} links
 * @param {number[]} nodes
 * @param {(id: number) => string} nameOf
 */
export function describeCuts(links, nodes, nameOf) {
  const sides = sidesOfPartition(links, nodes);
  if (sides) {
    const text = sides.map((side) => side.map(nameOf).join(' ')).join(' | ');
    return { isPartition: true, text };
  }

  const descriptions = [];
  for (const [from, to] of links) {
    const isMutual = hasLink(links, to, from);
    if (isMutual && from > to) continue; // the opposite link stands for both

    const arrow = isMutual ? '⇹' : '⇸';
    descriptions.push(`${nameOf(from)}${arrow}${nameOf(to)}`);
  }

  const listed = descriptions.slice(0, maxListedLinks).join(' ');
  const omittedCount = descriptions.length - maxListedLinks;
  return { isPartition: false, text: omittedCount > 0 ? `${listed} +${omittedCount}` : listed };
}

/**
 * Whether the list has the link in this direction.
 * @param {Link[]} links
 * @param {number} from
 * @param {number} to
 */
export function hasLink(links, from, to) {
  return links.some(([sender, receiver]) => sender === from && receiver === to);
}

/**
 * Returns the groups of nodes if exactly the links between groups are cut, and otherwise null.
 * @param {Link[]} links
 * @param {number[]} nodes
 */
function sidesOfPartition(links, nodes) {
  /** @type {number[][]} */
  const sides = [];
  for (const node of nodes) {
    /** @param {number} other */
    const isConnected = (other) => !hasLink(links, node, other) && !hasLink(links, other, node);
    const side = sides.find((members) => members.every(isConnected));
    if (side) {
      side.push(node);
    } else {
      sides.push([node]);
    }
  }

  // Every cut link crosses sides, so it is a partition if every crossing link is cut.
  let crossingCount = 0;
  for (const { length } of sides) crossingCount += length * (nodes.length - length);
  return sides.length > 1 && crossingCount === links.length ? sides : null;
}
