// Finds the sandboxes, and starts their two kinds of engines. Run the tests in the tree's root.

/** @import {Factory} from '../../../../viewer/page/game/sandbox/engine.mjs' */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { Engine } from '../../../../viewer/page/game/sandbox/engine.mjs';

/**
 * @typedef {object} Sandbox
 * @property {string} part such as "4b"
 * @property {string} stage the stage's folder
 * @property {string} lesson the lesson's folder
 * @property {{rule: string, mutant: number, moves: string[], game?: string, is_checked?: boolean}[]} switches
 */

const title = 'A sandbox';

/** @returns {Sandbox[]} */
export function findSandboxes() {
  const stages = readdirSync('.').filter((name) => name.startsWith('stage'));

  const sandboxes = [];
  for (const stage of stages) {
    for (const name of readdirSync(`${stage}/lessons`)) {
      const lesson = `${stage}/lessons/${name}`;
      if (!existsSync(`${lesson}/sandbox.json`)) continue;

      const { switches } = JSON.parse(readFileSync(`${lesson}/sandbox.json`, 'utf8'));
      sandboxes.push({ part: name.split('-')[0], stage, lesson, switches });
    }
  }

  if (sandboxes.length === 0) throw new Error('no lesson has a sandbox.json');
  return sandboxes;
}

/**
 * @param {Sandbox} sandbox
 * @param {number} mutant
 */
export function createEngine({ part }, mutant = 0) {
  const script = resolve(`build/browser/sandboxes/stage${part[0]}.js`);
  /** @type {Factory} */
  const factory = createRequire(script)(script);
  return new Engine(factory, { part, title, mutant });
}

/**
 * Starts the program behind `./lab play PART --reference`. The caller has to stop it.
 * @param {Sandbox} sandbox
 */
export async function startNativeServer({ part, stage }) {
  const program = `build/dev/${stage}/grade_${part[0]}_reference.${part}.play`;
  const server = spawn(program, [part, '0'], {
    env: { ...process.env, OCTET_SECRET: 'test', OCTET_TITLE: title },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(server, 'spawn');

  const [greeting] = await once(server.stdout, 'data');
  const [address] = String(greeting).match(/http:\S*\//) ?? [];

  /** @type {Engine['requestTable']} */
  const requestTable = async (game, moves, version) => {
    const request = { method: 'POST', body: moves.join(' ') };
    const response = await fetch(`${address}${game}?${version}`, request);
    return JSON.parse(await response.text());
  };
  return { requestTable, stop: () => server.kill() };
}
