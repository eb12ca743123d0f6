// The entry point of the viewer, whose structure viewer/README.md explains.

import { serverTransport } from './game/live/server.js';
/** @import {PartDeclaration} from './part.js' */
/** @import {Recording} from './run/recording.js' */
import { startLiveGame } from './game/live/start.js';
import { startPuzzle } from './game/puzzle/puzzle_page.js';
import { startSandbox } from './game/sandbox/sandbox_page.js';
import { Part } from './part.js';
import { unpack } from './run/recording.js';
import { topic } from './topics/default.js';
import { byId } from './util/dom.js';
import { embeddedQuery, embedTour } from './viewer/embedded_tour.js';
import { loadRuns } from './viewer/load.js';
import { RunPage } from './viewer/run_page.js';

/**
 * The scripts at the end of the page set `part` and `recording`. We set `ready` to the promise of
 * the object that controls the page, for tests and tools to use.
 * @typedef {{part: PartDeclaration, recording: Recording, ready: Promise<unknown>}} Globals
 */

/**
 * Builds the kind of page that fits the recording, and returns the object that controls it.
 * @param {Recording} recording
 * @param {Part} part
 */
async function start({ runs, tables = [], sandbox }, part) {
  if (runs) {
    const loaded = loadRuns(await Promise.all(runs.map(unpack)), part);
    const isEmbedded = location.search === embeddedQuery;
    return isEmbedded ? embedTour(loaded.runs[0], loaded.display) : new RunPage(loaded);
  }

  if (sandbox) return startSandbox(sandbox, part);
  if (tables.length === 0) return startLiveGame(part, serverTransport);
  return startPuzzle(await Promise.all(tables.map(unpack)), part);
}

const globals = /** @type {Window & typeof globalThis & Globals} */ (window);
globals.ready = start(globals.recording, new Part(globals.part, topic));
globals.ready.catch((error) => {
  byId('head').append(`This page cannot show the run: ${error.message}`);
});
