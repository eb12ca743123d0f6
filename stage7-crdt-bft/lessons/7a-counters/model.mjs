// The three phones behind this lesson's experiment. We can replay the same history under any rule
// for merging their counters.

/**
 * One step of a history. A phone counts visitors, or sends its state for another to merge, or the
 * network delivers another copy of an earlier message.
 * @typedef {{kind: 'count', phone: string, visitors: number}
 *   | {kind: 'send', from: string, to: string}
 *   | {kind: 'duplicate', messageIndex: number}} Step
 */

/**
 * A phone's state is an array, which holds either a single number or one count for each phone.
 * @typedef {number[]} State
 *
 * @typedef {object} Rule
 * @property {State} initial
 * @property {(phone: string) => number} entryOf the index at which a phone counts its visitors
 * @property {(mine: number, theirs: number) => number} mergeEntries
 *
 * @typedef {object} Message
 * @property {string} from
 * @property {string} to
 * @property {State} state
 */

export const phones = ['Ann', 'Bob', 'Cem'];

const singleNumber = { initial: [0], entryOf: () => 0 };

/** @type {Rule} */
export const growOnlyCounter = {
  initial: phones.map(() => 0),
  entryOf: (phone) => phones.indexOf(phone),
  mergeEntries: Math.max,
};

/** @type {Record<string, Rule>} */
export const rules = {
  'add the numbers': { ...singleNumber, mergeEntries: (mine, theirs) => mine + theirs },
  'take the larger number': { ...singleNumber, mergeEntries: Math.max },
  'one count for each replica': growOnlyCounter,
};

/**
 * Returns the number that a phone displays.
 * @param {State} state
 */
export function counterValue(state) {
  return state.reduce((sum, count) => sum + count);
}

/**
 * Returns each phone's final state, and the messages in the order of their delivery.
 * @param {Step[]} history
 * @param {Rule} rule
 */
export function replay(history, rule) {
  const states = Object.fromEntries(phones.map((phone) => [phone, [...rule.initial]]));

  /** @type {Message[]} */
  const messages = [];

  /** @param {Message} message */
  function deliver(message) {
    const { to, state } = message;
    states[to] = states[to].map((mine, index) => rule.mergeEntries(mine, state[index]));
    messages.push(message);
  }

  for (const step of history) {
    switch (step.kind) {
      case 'count':
        states[step.phone][rule.entryOf(step.phone)] += step.visitors;
        break;
      case 'send':
        deliver({ from: step.from, to: step.to, state: [...states[step.from]] });
        break;
      case 'duplicate':
        deliver(messages[step.messageIndex]);
        break;
    }
  }
  return { states, messages };
}
