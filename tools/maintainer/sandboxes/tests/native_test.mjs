// WebAssembly has 32-bit pointers and another standard library, either of which could change a run.
// We therefore play the same random games in a sandbox and in ./lab play, and compare every table.

/** @import {Engine} from '../../../../viewer/page/game/sandbox/engine.mjs' */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RandomPlayer } from './random_player.mjs';
import { createEngine, findSandboxes, startNativeServer } from './support.mjs';

const seeds = [1, 2, 3, 4];
const requestsPerGame = 60;

/**
 * Returns the number of moves that the game has ended with.
 * @param {{native: Pick<Engine, 'requestTable'>, browser: Engine}} engines
 * @param {string} game
 * @param {number} seed
 */
async function compareGame({ native, browser }, game, seed) {
  const player = new RandomPlayer(seed);
  let expected = await native.requestTable(game, [], '');
  let actual = await browser.requestTable(game, [], '');

  for (let count = 0; count < requestsPerGame; count += 1) {
    player.observe(expected);
    const moves = player.nextRequest();
    expected = await native.requestTable(game, moves, expected.version);
    actual = await browser.requestTable(game, moves, actual.version);

    // Each engine draws its versions at random.
    const context = `game ${game}, seed ${seed}, moves ${moves.join(' ')}`;
    assert.deepEqual({ ...actual, version: '', context }, { ...expected, version: '', context });
  }
  return expected.moves.length;
}

for (const sandbox of findSandboxes()) {
  test(`${sandbox.part} answers as the native program does`, async (t) => {
    const engines = { native: await startNativeServer(sandbox), browser: createEngine(sandbox) };
    t.after(engines.native.stop);
    const { models } = await engines.native.requestTable('', [], '');

    let moveCount = 0;
    for (const game of models) {
      for (const seed of seeds) moveCount += await compareGame(engines, game, seed);
    }

    const gameCount = models.length * seeds.length;
    assert.ok(moveCount > gameCount, 'the random player has hardly made a move');
    t.diagnostic(`${gameCount} games, ${gameCount * requestsPerGame} requests, ${moveCount} moves`);
  });
}
