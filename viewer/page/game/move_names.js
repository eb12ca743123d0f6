// The names of moves, which are also what a page stores in its address and sends to the server.
//
// tools/student/play/live.h has the grammar. In "250:fire.4.Tick~1!2", for example, the move
// "fire.4.Tick" happens at 250 ms, draws other random numbers, and crashes after two effects.

/**
 * @typedef {object} MoveName
 * @property {string} time such as "250:", or ''
 * @property {string} base such as "fire.4.Tick"
 * @property {string} variation the suffixes that select clocks and random numbers, or ''
 * @property {string} crash such as "!2", or ''
 */

const grammar = /^(?<time>\d+:)?(?<base>[^@~!]*)(?<variation>.*?)(?<crash>!\d+)?$/s;

const winningMovesMarker = '&won';

/**
 * Splits a name into its parts, whose concatenation is the name again.
 * @param {string} name
 * @returns {MoveName}
 */
export function parseMoveName(name) {
  const { time = '', base = '', variation = '', crash = '' } = name.match(grammar)?.groups ?? {};
  return { time, base, variation, crash };
}

/**
 * Returns the same move with the next set of random numbers.
 * @param {string} name
 */
export function withNextDraw(name) {
  const { time, base, variation } = parseMoveName(name);
  const [, draw = '0'] = variation.split('~');
  return `${time}${base}~${Number(draw) + 1}`;
}

/**
 * Compiles the patterns of a budget. They also match the ".2" that tells equal names apart.
 * @param {string[]} patterns
 */
export function compilePatterns(patterns) {
  const alternatives = patterns.map(globToRegex);
  return new RegExp(`^(${alternatives.join('|')})(\\.\\d+)?$`);
}

/** @param {string} glob has * and ? as wildcards, and no special character other than the dot */
function globToRegex(glob) {
  return glob.replaceAll('.', '\\.').replaceAll('*', '.*').replaceAll('?', '.');
}

/** Returns the moves in the page's address, or null if it has none. */
export function movesInAddress() {
  if (!location.hash) return null;

  const [names] = listsInAddress();
  return names;
}

/** Returns the moves that have won a puzzle, if the address is that of its correct protocol. */
export function winningMovesInAddress() {
  const [, names = []] = listsInAddress();
  return names;
}

function listsInAddress() {
  const lists = decodeURIComponent(location.hash).split(winningMovesMarker);
  return lists.map((list) => list.split('/').slice(1).filter(Boolean));
}

/** Whether the moves in the page's address are meant for a puzzle's correct protocol. */
export function isCorrectProtocolInAddress() {
  return location.hash.startsWith('#correct/');
}

/**
 * Returns "#moves/NAME/NAME", or "#correct/NAME/NAME&won/NAME/NAME" for a puzzle's correct protocol.
 * @param {string[]} names
 * @param {{winningMoves?: string[]}} options these select the correct protocol
 */
export function fragmentWithMoves(names, { winningMoves } = {}) {
  if (!winningMoves) return `#moves/${names.join('/')}`;
  return `#correct/${names.join('/')}${winningMovesMarker}/${winningMoves.join('/')}`;
}

/**
 * @param {string[]} names
 * @param {{winningMoves?: string[]}} options
 */
export function storeMovesInAddress(names, options = {}) {
  history.replaceState(null, '', fragmentWithMoves(names, options));
}
