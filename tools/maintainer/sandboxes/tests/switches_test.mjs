// Every switch has to do what its page promises.

/** @import {Sandbox} from './support.mjs' */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { RandomPlayer } from './random_player.mjs';
import { createEngine, findSandboxes } from './support.mjs';

const randomRequests = 200;

/** @param {Sandbox} sandbox */
function mutantsOfPuzzles({ lesson }) {
  const runs = readFileSync(`${lesson}/runs.yaml`, 'utf8');
  const puzzles = runs.split(/^(?=\w)/m).find((section) => section.startsWith('puzzles:')) ?? '';
  return [...puzzles.matchAll(/^ +mutant: (\d+)/gm)].map(([, number]) => Number(number));
}

for (const sandbox of findSandboxes()) {
  test(`${sandbox.part} has a switch for the flaw in each of its puzzles`, () => {
    const switched = sandbox.switches.map(({ mutant }) => mutant);
    assert.deepEqual(switched.sort(), mutantsOfPuzzles(sandbox).sort());
  });

  for (const { mutant, moves, game = '', is_checked: isChecked = true } of sandbox.switches) {
    test(`${sandbox.part}: "Show me" does harm only with mutant ${mutant}`, async () => {
      const without = await createEngine(sandbox, mutant).requestTable(game, moves, '');
      const withRule = await createEngine(sandbox).requestTable(game, moves, '');

      assert.deepEqual(without.moves, moves);
      assert.equal(without.verdict !== '', isChecked, `the verdict is "${without.verdict}"`);
      assert.equal(withRule.verdict, '');
      if (!isChecked) assert.notDeepEqual(without.hosts, withRule.hosts);
    });

    test(`${sandbox.part}: random play doesn't crash mutant ${mutant}`, async () => {
      const engine = createEngine(sandbox, mutant);
      const player = new RandomPlayer(mutant);

      let table = await engine.requestTable(game, [], '');
      for (let count = 0; count < randomRequests; count += 1) {
        player.observe(table);
        table = await engine.requestTable(game, player.nextRequest(), table.version);
      }
    });
  }
}
