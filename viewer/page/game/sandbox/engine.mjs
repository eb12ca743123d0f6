// Runs our solutions as WebAssembly, through the functions in tools/maintainer/sandboxes/exports.cc.
// It doesn't touch the page, so tests can also use it in Node.js.

/** @import {LiveTable} from '../table.js' */

/**
 * The parts of Emscripten's interface that we use.
 * @typedef {object} Instance
 * @property {Record<string, string>} ENV
 * @property {(name: string, result: string | null, types: string[], values: string[]) => string} ccall
 *
 * @typedef {(options: {preRun: ((instance: Instance) => void)[]}) => Promise<Instance>} Factory
 */

export class Engine {
  #factory;
  #setup;
  /** @type {Instance | null} */
  #instance = null;

  /**
   * @param {Factory} factory the function that a stage's script defines
   * @param {{part: string, title: string, mutant: number}} setup mutant 0 is our solution itself
   */
  constructor(factory, setup) {
    this.#factory = factory;
    this.#setup = setup;
  }

  /**
   * Answers a request as ./lab play would (tools/student/play/session.h). Wait for the result
   * before making the next one.
   * @param {string} game the name of a model, or '' for the part's first one
   * @param {string[]} moves
   * @param {string} version
   * @returns {Promise<LiveTable>}
   */
  async requestTable(game, moves, version) {
    this.#instance ??= await this.#createInstance();

    const request = `${game}?${version}\n${moves.join(' ')}`;
    try {
      return JSON.parse(this.#instance.ccall('answer', 'string', ['string'], [request]));
    } catch (cause) {
      this.#instance = null; // after a trap, its memory may be inconsistent
      throw new Error('These moves have crashed the sandbox. Undo one, or start again.', { cause });
    }
  }

  async #createInstance() {
    const { part, title, mutant } = this.#setup;

    /** @param {Instance} instance */
    const chooseMutant = ({ ENV }) => {
      ENV.OCTET_VARIANT = String(mutant);
    };
    const instance = await this.#factory({ preRun: [chooseMutant] });

    instance.ccall('open_part', null, ['string', 'string'], [part, title]);
    return instance;
  }
}
