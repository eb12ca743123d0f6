// The topic of a page without cards. For a part that has some, viewer/assemble replaces this module
// with the part's cards/topic.js.

/** @import {Topic} from './topic.js' */

/** @type {Topic} */
export const topic = {};
