// A *topic* teaches the viewer what a part is about. A lesson exports one from cards/topic.js,
// and docs/maintain/viewer.md shows how to write it. Every property is optional.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Names} from '../text/names.js' */
/** @import {Moment} from './moment.js' */
/** @import {Request} from './requests.js' */
/** @import {Rows} from './rows.js' */

/**
 * @typedef {object} Topic
 * @property {Vocabulary} [words]
 * @property {{name: string, legend: string}} [timer] the timer to draw as a ring
 * @property {Cards} [cards] these must be true in any run, even of a solution that has a bug or
 *   uses other messages than ours
 * @property {(end: Moment) => string} [nounOf] what a test's report calls this node
 * @property {(failure: Moment) => RunEvent[]} [evidence] the events that explain a failure
 * @property {(end: Moment) => Request | undefined} [overdueRequest] the request for which a test
 *   has waited in vain, if the verdict names only its node
 * @property {SandboxTask} [sandbox]
 * @property {TourSettings} [tour]
 */

/**
 * Puts messages, timers, inputs and outputs into plain words, by the names of their types.
 * @typedef {Record<string, (content: any, names: Names) => string | undefined>} Vocabulary
 */

/**
 * Each function may return null if it can't describe the moment.
 * @typedef {object} Cards
 * @property {(at: Moment) => Rows | null} node the rows about a node's memory
 * @property {(at: Moment) => Rows | null} [disk] the rows about what survives its crash
 * @property {(at: Moment) => Rows | null} [board] the rows about the whole system
 * @property {string[]} [covers] the fields of the view, and possibly "outputs", that `node` makes
 *   redundant. A card lists all others as they are.
 */

/**
 * @typedef {object} SandboxTask
 * @property {string[]} steps what the player should do, in order
 * @property {(at: Moment) => Progress} progress it must never decrease as a game goes on
 * @property {string} lesson what the outcome demonstrates
 */

/**
 * @typedef {object} Progress
 * @property {number} doneCount how many of the steps have been done
 * @property {string} [outcome] once all are done, what has happened in this particular game
 */

/**
 * A tour shows one known run of our solution, so it can say more than is true in general.
 * @typedef {object} TourSettings
 * @property {Vocabulary} [words] these take precedence over the topic's
 * @property {Cards} [cards] these replace the topic's
 * @property {boolean} [drawsFields] whether the cards also have the declared drawings
 * @property {boolean} [hidesRoles] whether the headings omit the role and the term
 * @property {Record<string, string>} [outsiders] parties that aren't nodes, with their discs' texts
 * @property {(event: RunEvent, at: Moment) => number | string | undefined} [peerOf] the party from
 *   which an input comes, or to which an output goes
 * @property {{upper: (number | string)[], lower: (number | string)[]}} [tiers] who appears where
 */

export {};
