// A sandbox of the book: a live game in which our solution runs inside the browser, and in which
// the player can switch rules off.

/** @import {Part} from '../../part.js' */
/** @import {LivePage} from '../live/live_page.js' */
/** @import {Factory} from './engine.mjs' */
/** @import {Switch} from './rule_switches.js' */
import { element } from '../../util/dom.js';
import { reportHeightToBook } from '../../viewer/book_frame.js';
import { startLiveGame } from '../live/start.js';
import {
  addressOf,
  choiceInAddress,
  rememberAddress,
  restoreAddress,
  storeChoiceInAddress,
  withColorScheme,
} from './address.js';
import { Engine } from './engine.mjs';
import { RuleSwitches } from './rule_switches.js';

/**
 * What tools/student/book/sandboxes.py puts into the page.
 * @typedef {object} SandboxDeclaration
 * @property {string} title
 * @property {Switch[]} switches
 * @property {Factory} [factory] missing if the stage's script couldn't be loaded
 */

/**
 * @param {SandboxDeclaration} declaration
 * @param {Part} part
 */
export async function startSandbox(declaration, part) {
  const isInFrame = parent !== window;
  if (isInFrame) {
    document.body.classList.add('embedded');
    reportHeightToBook();
    restoreAddress();
  }

  const transport = new EngineTransport(declaration, part);
  const page = await startLiveGame(part, transport);

  if (declaration.switches.length > 0) addSwitches(page, transport, declaration.switches);
  if (isInFrame) adaptToFrame(page);
  return page;
}

/** Passes a live game's requests to an engine for the game and the mutant in our address. */
class EngineTransport {
  game = choiceInAddress().game;
  /** @type {Switch | undefined} */
  off;
  #createEngine;
  #engine;

  /**
   * @param {SandboxDeclaration} declaration
   * @param {Part} part
   */
  constructor({ title, switches, factory }, part) {
    if (!factory) throw new Error('its code could not be loaded. Try reloading the page.');

    const { mutant } = choiceInAddress();
    this.off = switches.find((each) => each.mutant === mutant);
    this.#createEngine = () => new Engine(factory, { part: part.id, title, mutant: this.#mutant });
    this.#engine = this.#createEngine();
  }

  /**
   * @param {string[]} moves
   * @param {string} version
   */
  requestTable(moves, version) {
    return this.#engine.requestTable(this.game, moves, version);
  }

  /** @param {string} game */
  addressOfGame(game) {
    return addressOf({ game, mutant: this.#mutant });
  }

  /** @param {Switch | undefined} off the only rule that the nodes will lack from now on */
  switchOff(off) {
    this.off = off;
    this.#engine = this.#createEngine();
    storeChoiceInAddress({ game: this.game, mutant: this.#mutant });
  }

  get #mutant() {
    return this.off?.mutant ?? 0;
  }
}

/**
 * @param {LivePage} page
 * @param {EngineTransport} transport
 * @param {Switch[]} switches
 */
function addSwitches(page, transport, switches) {
  const { part } = page.view.display;
  const { model, models } = page.traffic.plan.game.table;
  const game = model === models[0] ? '' : model;

  const controls = new RuleSwitches(switches, { part, game }, (off) => {
    transport.switchOff(off);
    controls.show(off);
    return replayAndExplain(page);
  });
  controls.show(transport.off);
  page.view.remark.after(controls.box);
}

/**
 * Plays the same moves under the new rules, and says if that makes a difference.
 * @param {LivePage} page
 */
async function replayAndExplain(page) {
  const hadHarm = page.showsHarm;
  const oldCount = page.match.turns.length;
  await page.replay();
  if (page.isRunning || page.showsHarm) return;

  const newCount = page.match.turns.length;
  if (newCount < oldCount) {
    page.view.say(
      `Under these rules, move ${newCount + 1} can’t happen, so the game has gone back to just ` +
        'before it. Press Run to see what happens instead.',
    );
  } else if (hadHarm) {
    page.view.say('Under these rules, the same moves do no harm.');
  }
}

/** @param {LivePage} page */
function adaptToFrame(page) {
  // The game waits while the reader is elsewhere in the lesson.
  const observer = new IntersectionObserver((entries) => {
    page.isOutOfSight = !entries.at(-1)?.isIntersecting;
  });
  observer.observe(document.body);

  // Links to the lessons have to leave the frame, whereas those to our other games stay inside.
  addEventListener('click', ({ target }) => {
    if (target instanceof HTMLAnchorElement && target.pathname !== location.pathname) {
      target.target = '_top';
    }
  });

  addEventListener('pagehide', () => rememberAddress(addressOfGame(page)));

  // A reader may also open the link in a new tab, which involves no click.
  const link = element('a', { href: location.href, target: '_top' }, 'Open as a full page');
  for (const type of ['click', 'pointerdown', 'focus']) {
    link.addEventListener(type, () => {
      link.href = withColorScheme(addressOfGame(page));
    });
  }
  document.body.append(element('footer', {}, link));
}

/**
 * Leaves out the moves of a game that has only been running by itself, so that it starts to run again.
 * @param {LivePage} page
 */
function addressOfGame(page) {
  return addressOf(choiceInAddress(), page.isUntouched ? undefined : page.match.names);
}
