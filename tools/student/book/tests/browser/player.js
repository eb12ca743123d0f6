// Plays a sandbox by the names of its moves, which is much faster than clicking and watching.

/** @import {Turn} from '../../../../../viewer/page/game/game.js' */
/** @import {Visitor} from './visitor.js' */
import { findAll } from '../../../../../viewer/experiment/dom.js';
import { expect } from './problems.js';

const timeoutMs = 30_000;

export class Player {
  #visitor;
  #page;

  /** @param {Visitor} visitor */
  constructor(visitor) {
    this.#visitor = visitor;
    this.#page = visitor.page;
  }

  /** The Raft server that leads in the highest term. */
  get leader() {
    const { match } = this.#page;
    const servers = match.game.nodes.map((id, node) => {
      const view = JSON.parse(match.hostOf(node).view || '{}');
      const { role, term } = view.role ? view : (view.log ?? {});
      return { id, role, term };
    });

    const leaders = servers.filter(({ role }) => role === 'leader');
    return leaders.sort((one, other) => other.term - one.term)[0].id;
  }

  /** @param {string} move */
  canPlay(move) {
    const { game, position } = this.#page.match;
    return game.moves(position).some(({ name }) => name === move);
  }

  /** @param {...string} moves */
  async play(...moves) {
    for (const move of moves) {
      const count = this.#page.match.turns.length;
      await this.#page.play(move);
      if (this.#page.match.turns.length === count) throw new Error(`${move} is not possible`);
    }
  }

  /**
   * Passes a node the input whose content contains this text.
   * @param {number} id
   * @param {string} text
   */
  async input(id, text) {
    const { match } = this.#page;
    const { moves } = match.hostOf(match.game.nodes.indexOf(id));
    const move = moves.find(
      ({ name, payload }) =>
        name.startsWith('input') && `${name} ${payload.content}`.includes(text),
    );
    if (!move) throw new Error(`node ${id} has no input with ${text}`);
    await this.play(move.name);
  }

  /**
   * Lets the game run until it has an event such as "send 40 7 Reply {...}", and returns that event.
   * @param {RegExp} pattern
   */
  async waitFor(pattern) {
    /** @param {Turn} turn */
    const findEntry = ({ entries }) =>
      entries.find(({ kind, node, peer, name, content }) =>
        pattern.test(`${kind} ${node} ${peer} ${name} ${content}`),
      );

    const turn = await this.#run(timeoutMs, (each) => findEntry(each) !== undefined);
    const entry = turn && findEntry(turn);
    if (!entry) throw new Error(`never: ${pattern}`);
    return entry;
  }

  /** @param {number} durationMs */
  async wait(durationMs) {
    await this.#page.wait(durationMs);
  }

  /**
   * Drops the next message with this name.
   * @param {string} name
   */
  async dropNext(name) {
    const { node, peer } = await this.waitFor(new RegExp(`^send \\d+ \\d+ ${name} `));
    await this.play(`lose.${node}.${peer}.${name}`);
  }

  /**
   * Checks how many steps are ticked, and what the page says below them.
   * @param {number} doneCount
   * @param {string} remark part of the text, or '' if there should be none
   */
  expectTask(doneCount, remark = '') {
    const ticks = findAll('#task .done', this.#visitor.window.document).length;
    const text = this.#visitor.textOf('#task .conclusion, #task .setback');

    const hasRemark = remark ? text.includes(remark) : text === '';
    expect(
      ticks === doneCount && hasRemark,
      `expected ${doneCount} ticks and "${remark}", but there are ${ticks} and "${text}"`,
    );
  }

  /**
   * Runs the game, and stops it after the first turn that meets the condition, which we return.
   * @param {number} durationMs
   * @param {(turn: Turn) => boolean} isMet
   */
  async #run(durationMs, isMet) {
    const page = this.#page;
    const deadline = Math.ceil(page.now + durationMs);
    let { names } = page.match;

    for (;;) {
      const plan = await page.session.play([...names, `run.${deadline}`]);
      if (!plan) throw new Error('the request was canceled');

      const madeCount = names.length;
      const found = plan.turns.findIndex((turn, index) => index >= madeCount && isMet(turn));
      names = plan.turns.map(({ move }) => move.name);

      if (found >= 0) {
        await page.go(names.slice(0, found + 1));
        return plan.turns[found];
      }
      if (plan.end >= deadline || plan.verdict) {
        await page.go(names, plan.end);
        return undefined;
      }
    }
  }
}
