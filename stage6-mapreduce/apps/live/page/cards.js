// Shows a card for each broker, partition and worker. We update the cards in place, since replacing
// one could swallow a click.

import { find, findAll, instantiate } from '../../../../viewer/experiment/dom.js';
import { formatPartitions } from './format.js';
import { killProcess } from './server.js';

/** @import {Partition, State} from './server.js' */

/** Up to this many unread records are normal, and not worth reporting. */
const normalLag = 100;

/**
 * Returns the card of a broker, partition or worker, which we create on first use.
 * @param {'broker' | 'partition' | 'worker'} kind
 * @param {number} number
 */
export function cardOf(kind, number) {
  const id = `${kind}-${number}`;
  const existing = document.getElementById(id);
  if (existing) return existing;

  const card = instantiate(kind === 'partition' ? 'partition' : 'card');
  card.id = id;
  find('h3', card).textContent = `${kind} ${number}`;

  const killButton = card.querySelector('button');
  killButton?.setAttribute('aria-label', `kill ${kind} ${number}`);
  killButton?.addEventListener('click', () => killProcess(id));

  find(`#${kind}s div`).append(card);
  return card;
}

/**
 * @param {HTMLElement} card
 * @param {boolean} isUp
 * @param {string} activity what the process does while it is up
 */
function showProcess(card, isUp, activity) {
  card.classList.toggle('down', !isUp);
  find('button', card).toggleAttribute('disabled', !isUp);
  find('p', card).textContent = isUp ? activity : 'killed, starts again soon';
}

/**
 * Returns the numbers of the partitions that satisfy a condition.
 * @param {Partition[]} partitions
 * @param {(partition: Partition) => boolean} condition
 */
function numbersWhere(partitions, condition) {
  return [...partitions.keys()].filter((number) => condition(partitions[number]));
}

/**
 * @param {number} broker
 * @param {Partition[]} partitions
 */
function describeBroker(broker, partitions) {
  const led = numbersWhere(partitions, ({ leader }) => leader === broker);
  if (led.length > 0) return `leads ${formatPartitions(led)}`;

  const isCaughtUp = partitions.every(({ inSync }) => inSync.includes(broker));
  return isCaughtUp ? 'has copies' : 'copies what it has missed';
}

/**
 * Shows which partitions each broker leads.
 * @param {State} state
 */
export function showBrokers({ brokers, partitions }) {
  for (const [index, { isUp }] of brokers.entries()) {
    const broker = index + 1;
    showProcess(cardOf('broker', broker), isUp, describeBroker(broker, partitions));
  }
}

/**
 * Shows which partitions each worker reads, and removes the cards of workers that have left.
 * @param {State} state
 */
export function showWorkers({ workers, partitions }) {
  const retired = findAll('#workers article').slice(workers.length);
  for (const card of retired) card.remove();

  for (const [index, { isUp }] of workers.entries()) {
    const worker = index + 1;
    const assigned = numbersWhere(partitions, (partition) => partition.worker === worker);
    showProcess(cardOf('worker', worker), isUp, `reads ${formatPartitions(assigned)}`);
  }
}

/** @param {Partition} partition */
function describePartition({ leader, waiting, behind, last }) {
  if (!leader && last) return `no leader: ${waiting} records wait`;
  if (behind > normalLag) return `${behind} records to read`;
  if (!last) return 'no lines yet';

  const timeAndPlace = last.slice('YYYY-MM-DD '.length);
  return timeAndPlace.replace(',', '  ');
}

/**
 * Creates the dot that stands for one broker's copy of a partition.
 * @param {Partition} partition
 * @param {number} broker
 */
function createCopy({ leader, inSync }, broker) {
  const copy = document.createElement('i');
  copy.textContent = String(broker);
  copy.className = 'copy';

  if (broker === leader) {
    copy.classList.add('leader');
  } else if (!inSync.includes(broker)) {
    copy.classList.add('missing');
  }
  return copy;
}

/**
 * Shows each partition's latest line or backlog, and which brokers have a current copy.
 * @param {State} state
 */
export function showPartitions({ brokers, partitions }) {
  for (const [number, partition] of partitions.entries()) {
    const card = cardOf('partition', number);
    card.classList.toggle('waits', !partition.leader);
    find('p', card).textContent = describePartition(partition);

    const copies = brokers.map((_, index) => createCopy(partition, index + 1));
    find('.copies', card).replaceChildren(...copies);
  }
}
