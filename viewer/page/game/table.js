// The transition table that drives a game. tools/student/play/table.h writes it, and live.h or
// tools/maintainer/puzzles/ adds the fields for a live game or a puzzle.

/** @import {EventKind, RunEvent} from '../run/events.js' */
/** @import {Role} from '../run/recording.js' */
/** @import {Payload} from '../text/summaries.js' */
import { createEvent } from '../run/events.js';

/**
 * @typedef {object} Table
 * @property {string} title
 * @property {string} story
 * @property {{id: number, class_name: string}[]} nodes
 * @property {Host[]} hosts node k begins as host k
 * @property {Entry[]} entries
 * @property {Record<number, TableMessage>} messages
 * @property {Record<string, TableRow>} rows by "HOST MOVE", with a message's id for its delivery
 * @property {Budget[]} budgets
 * @property {string[]} begin the moves that are made before the player's first one
 * @property {{name: string, label: string, entry: number}[]} [other_moves] they run no handler
 */

/**
 * @typedef {object} PuzzleFields
 * @property {string} task
 * @property {{branches: number[][], words: string[]}} verdicts see verdicts.h
 * @property {string[]} [solution] a shortest one, unless the table has the correct protocol
 * @property {string} [lesson] what the win shows; likewise
 *
 * @typedef {Table & PuzzleFields} PuzzleTable
 */

/**
 * @typedef {object} LiveFields
 * @property {string} version identifies this response
 * @property {boolean} is_supplement whether it has only what the previous version lacked
 * @property {string} model
 * @property {string[]} models all of the part's games
 * @property {string[]} opening the moves of a counterexample, at whose end the page opens
 * @property {string[]} moves the moves that the server has made
 * @property {number[]} times the time of each, in the game's milliseconds
 * @property {number} now_ms
 * @property {number} latency_ms
 * @property {string} verdict the violated invariant, or ''
 * @property {string} pruned_by why invariants are no longer checked, or ''
 *
 * @typedef {Table & LiveFields} LiveTable
 */

/**
 * One state of a node.
 * @typedef {object} Host
 * @property {boolean} is_up
 * @property {string} view as JSON, or '' if the node is down
 * @property {Role | null} role
 * @property {{name: string, payload: Payload}[]} moves those that involve no message
 * @property {{name: string, set: number, due: number}[]} [timers] in a live game
 * @property {number} [look] in a puzzle, its class in `verdicts`
 */

/**
 * An event, without its place in a run.
 * @typedef {object} Entry
 * @property {EventKind} kind
 * @property {number} node
 * @property {number} peer
 * @property {string} name the type of its message, timer, input or output
 * @property {string} content as JSON, or ''
 * @property {string} text as in a trace's event
 * @property {string} printed what its handler has written to the standard output
 * @property {number} [message] the id of the message that it sends
 */

/**
 * @typedef {object} TableMessage
 * @property {number} from the sender's id
 * @property {number} to the receiver's position in `nodes`
 * @property {string} name what follows the verb in the names of its moves, such as ".1.2.Vote"
 * @property {Payload} payload
 * @property {number} lose the entry for its loss
 * @property {number} duplicate the entry for its duplication
 */

/**
 * What a move does to a host.
 * @typedef {object} TableRow
 * @property {number} host the resulting host
 * @property {number[]} entries the handler, followed by its effects
 * @property {{effects: number, next: number}[]} crash_points the node can crash after this many
 *   effects, which is before `entries[next]`
 * @property {boolean} has_drawn whether the handler draws random numbers
 */

/**
 * @typedef {object} Budget
 * @property {number} count how many such moves the player may make
 * @property {string} noun such as "timeouts"
 * @property {string[]} patterns for the names of the moves, with * and ? as wildcards
 */

/**
 * Converts an entry into the event that a trace would have for it.
 * @param {Entry} entry
 * @param {Partial<RunEvent>} place the event's index, cause and so on
 * @param {string} view the node's state after the event, as JSON
 */
export function eventOfEntry({ message: _, content, ...fields }, place = {}, view = '') {
  // An event keeps the source of its JSON, since parsing rounds 64-bit integers.
  const members = [];
  if (content) members.push(`"content":${content}`);
  if (view) members.push(`"state":${view}`);

  const source = `{${members.join(',')}}`;
  return createEvent({ ...fields, ...JSON.parse(source), source, ...place });
}
