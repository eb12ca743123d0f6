// Parses JSON for display. JSON.parse() won't do for that, because it rounds 64-bit integers and
// reorders fields whose names are numbers.

/**
 * A value has exactly one of these properties.
 * @typedef {object} Json
 * @property {string} [text] the source of a number, string, Boolean or null, with any quotes
 * @property {Json[]} [items] the elements of an array
 * @property {Field[]} [fields] the fields of an object, in their original order
 */

/** @typedef {[name: string, value: Json]} Field */

/** Matches a string, including its quotes and any escapes. */
export const stringLiteral = /"[^"\\]*(?:\\.[^"\\]*)*"/;

const bracket = /[[\]{}]/;

/** Matches a number, a Boolean or null. */
const bareLiteral = /[^\s,:[\]{}"]+/;

const anyToken = [stringLiteral, bracket, bareLiteral].map(({ source }) => source).join('|');

/** Splits JSON into strings, brackets and other literals, skipping the commas and colons. */
class Tokens {
  #pattern = new RegExp(anyToken, 'g');
  #source;

  /** The next token, or '' at the end. */
  next = '';

  /** @param {string} source */
  constructor(source) {
    this.#source = source;
    this.#advance();
  }

  /** Returns the next token, and moves past it. */
  take() {
    const token = this.next;
    if (token === '') throw new SyntaxError('the JSON ends too early');

    this.#advance();
    return token;
  }

  #advance() {
    this.next = this.#pattern.exec(this.#source)?.[0] ?? '';
  }
}

/**
 * Parses text that is known to be valid JSON.
 * @param {string} source
 */
export function parseJson(source) {
  return readValue(new Tokens(source));
}

/**
 * @param {Tokens} tokens
 * @returns {Json}
 */
function readValue(tokens) {
  const token = tokens.take();

  if (token === '[') {
    const items = [];
    while (tokens.next !== ']') items.push(readValue(tokens));
    tokens.take(); // the closing bracket
    return { items };
  }

  if (token === '{') {
    /** @type {Field[]} */
    const fields = [];
    while (tokens.next !== '}') {
      const name = JSON.parse(tokens.take());
      fields.push([name, readValue(tokens)]);
    }
    tokens.take(); // the closing brace
    return { fields };
  }

  return { text: token };
}
