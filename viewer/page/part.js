// What the page knows about the part of the course that it is showing.

/** @import {DrawingOptions} from './drawings/fields.js' */
/** @import {Topic} from './topics/topic.js' */

/**
 * The contents of a lesson's drawings.json, which docs/learn/viewer.md describes.
 * @typedef {object} Drawings
 * @property {Record<string, string>} [names] nouns by node id or class, with "*" as the default
 * @property {Record<string, DrawingOptions>} [fields] how to draw the fields of a view, by name
 */

/**
 * What the page's assembler assigns to `window.part`.
 * @typedef {object} PartDeclaration
 * @property {Drawings} drawings
 * @property {string} [id] such as "4a"; given only for a tour, a puzzle or a sandbox of the book
 * @property {string[]} [lessons] the addresses of all chapters, then of all labs; likewise
 */

export class Part {
  #lessons;

  /**
   * @param {PartDeclaration} declaration
   * @param {Topic} topic
   */
  constructor({ drawings, id = '', lessons = [] }, topic = {}) {
    this.id = id;
    this.nouns = drawings.names ?? {};
    this.fields = drawings.fields ?? {};
    this.topic = topic;
    this.#lessons = lessons;
  }

  /**
   * Returns the noun for a node of a tour or game.
   * @param {number} id
   * @param {string} className the name of the node's C++ class, if known
   */
  nounOf(id, className = '') {
    return this.nouns[id] ?? this.nouns[className] ?? this.nouns['*'] ?? 'node';
  }

  /** The noun that fits every node in every run of this part. */
  get commonNoun() {
    const hasOneNoun = Object.keys(this.nouns).length === 1;
    return (hasOneNoun && this.nouns['*']) || 'node';
  }

  /**
   * Returns the addresses of a lesson's chapter and of the page with its rules, which are the same
   * in a lesson without a lab. Both are undefined if this tree doesn't have the lesson.
   * @param {string} partId
   */
  lessonAddresses(partId) {
    const pages = this.#lessons.filter((address) => address.includes(`/lessons/${partId}-`));
    return { chapter: pages.at(0), rules: pages.at(-1) };
  }
}
