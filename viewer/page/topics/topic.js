// A *topic* teaches the viewer what a part is about. A lesson exports one from cards/topic.js,
// and docs/maintain/viewer.md shows how to write it. Every property is optional.

/** @import {RunEvent} from '../run/events.js' */
/** @import {Names} from '../text/names.js' */
/** @import {Moment} from './moment.js' */
/** @import {Rows} from './rows.js' */
/** @import {Task} from './tasks.js' */

/**
 * @typedef {object} Topic
 * @property {Vocabulary} [words]
 * @property {{name: string, legend: string}} [timer] the timer to draw as a ring
 * @property {Cards} [cards] these must be true in any run, even of a solution that has a bug or
 *   uses other messages than ours
 * @property {(end: Moment) => string} [nounOf] what a test's report calls this node
 * @property {Task} [sandbox]
 * @property {TourSettings} [tour]
 */

/**
 * Puts messages, timers, inputs and outputs into plain words, by the names of their types. For
 * the label of a game's button, `view` is that of the node which is about to handle the event.
 * @typedef {Record<string, (content: any, names: Names, view?: any) => string | undefined>} Vocabulary
 */

/**
 * Each function may return null if it can't describe the moment.
 * @typedef {object} Cards
 * @property {(at: Moment) => Rows | null} node the rows about a node's memory
 * @property {(at: Moment) => Rows | null} [disk] the rows that also apply while it is down, such
 *   as those about its disk
 * @property {(at: Moment) => Rows | null} [board] the rows about the whole system
 * @property {string[]} [covers] the fields of the view, and possibly "outputs", that `node` makes
 *   redundant. A card lists all others as they are.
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
