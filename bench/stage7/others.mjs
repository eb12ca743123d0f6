// Measures a collaborative editing library and prints the results as JSON, for text.cc to read.
// ./lab bench 7 runs this script as:
//
//     node --expose-gc others.mjs FOLDER LIBRARY TYPING.json
//
// FOLDER contains node_modules, and bench/stage7/typing.h describes the editing trace.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import process from 'node:process';
import { loaders } from './libraries.mjs';

/** @import {Edit} from './libraries.mjs' */

/**
 * An editing trace, whose fields have the names that its publishers chose.
 * @typedef {object} Typing
 * @property {{patches: Edit[]}[]} txns the transactions
 * @property {string} endContent the final text
 */

const microsecondsPerSecond = 1e6;

/**
 * Returns the result of some work, and the CPU time that it took.
 * @template Result
 * @param {() => Result} work
 */
function timed(work) {
  const start = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(start);
  return { result, seconds: (user + system) / microsecondsPerSecond };
}

/** Returns the size of all live objects, including the memory of WebAssembly modules. */
function bytesInUse() {
  const collectGarbage = globalThis.gc;
  if (!collectGarbage) throw new Error('this script needs the option --expose-gc');

  // Some memory is released only after the first collection has run its finalizers.
  collectGarbage();
  collectGarbage();

  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

const [folder, libraryName, typingFile] = process.argv.slice(2);
if (!typingFile || !Object.hasOwn(loaders, libraryName)) {
  throw new Error(`usage: others.mjs FOLDER ${Object.keys(loaders).join('|')} TYPING.json`);
}

/** @type {Typing} */
const typing = JSON.parse(readFileSync(typingFile, 'utf8'));
const edits = typing.txns.flatMap((transaction) => transaction.patches);

const loadPackage = createRequire(resolve(folder, 'package.json'));
const library = loaders[libraryName](loadPackage);

const bytesBefore = bytesInUse();
const written = timed(() => library.write(edits));
const bytesAfter = bytesInUse();

const backup = written.result.save();
const restored = timed(() => library.restore(backup));

for (const replica of [written.result, restored.result]) {
  if (replica.text() !== typing.endContent) throw new Error(`${libraryName} has the wrong text`);
}

const results = {
  edit_s: written.seconds,
  restore_s: restored.seconds,
  backup_bytes: backup.length,
  memory_bytes: bytesAfter - bytesBefore,
};
console.log(JSON.stringify(results));
