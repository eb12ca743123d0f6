// The data that C++ embeds in a page. Events are numbered from 1 here, as they are in C++.

/** @import {SandboxDeclaration} from '../game/sandbox/sandbox_page.js' */

/**
 * What viewer/recording.cc assigns to `window.recording`. Every string is compressed JSON.
 * @typedef {object} Recording
 * @property {string[]} [runs] the RunData of one run, or of two runs to compare
 * @property {string[]} [tables] the tables of a puzzle (game/table.js), or none in a live game
 * @property {SandboxDeclaration} [sandbox] only the book sets this
 */

/**
 * A run, as described in viewer/run_data.h.
 * @typedef {object} RunData
 * @property {Record<string, {extension: string, text: string}>} exports by format
 * @property {number[][]} clocks each event's vector clock
 * @property {RecordedOutage[]} outages
 * @property {RecordedRole[]} roles
 * @property {RecordedTimer[]} timers
 * @property {number[]} internal the events that a folded group hides
 * @property {number} decisive the event at which the page of a failed run opens, or 0
 * @property {Marks} marks
 * @property {RecordedFinding[]} [explanation] nearest to the failed check first; absent in a tour
 * @property {Record<string, string>[]} [handlers] for each node, a file and line by the event's name
 *   or "start"
 * @property {string} [debugger] a command that lacks only the number of a step, or ''
 */

/**
 * @typedef {object} RecordedFinding
 * @property {number} event a step, a fault or a note, or 0 for a fact about the whole run
 * @property {string} text plain text, which can have several lines
 */

/**
 * @typedef {object} Role
 * @property {string} name such as "leader", or ''
 * @property {string} term such as "term 2" or "view 7", or ''
 * @property {string} color one of the colors in styles/theme.css
 */

/**
 * An interval includes the event `from` but not the event `to`, which may be past the end.
 * @typedef {{node: number, from: number, to: number}} NodeInterval
 * @typedef {NodeInterval & {is_down: boolean}} RecordedOutage the node is either down or paused
 * @typedef {NodeInterval & Role} RecordedRole
 */

/**
 * @typedef {object} RecordedTimer
 * @property {number} node
 * @property {string} name
 * @property {number} set when the timer was set
 * @property {number} lasts how long it ran until it fired, was canceled or was set again
 * @property {number} delay how long it would have run
 */

/**
 * @typedef {object} Marks
 * @property {{call: number, after: number, state_after: string}[]} effects in linearization order
 * @property {number} unexplained the call that can't be linearized, or 0
 * @property {string} why the reason why it can't
 * @property {string[]} tour a caption for each witness, if the run is a tour
 */

/**
 * Decompresses and parses one of the recording's strings.
 * @param {string} base64 JSON that has been compressed with zlib
 * @returns {Promise<any>}
 */
export async function unpack(base64) {
  // Fetching a data: URL is the quickest way to decode megabytes of Base64.
  const response = await fetch(`data:;base64,${base64}`);
  const compressed = await response.blob();

  const json = compressed.stream().pipeThrough(new DecompressionStream('deflate'));
  return new Response(json).json();
}
