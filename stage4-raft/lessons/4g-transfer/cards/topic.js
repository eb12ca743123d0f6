// Part 4g has Raft's words and timer, but no cards of its own.

export { raft as topic } from '../../4a-election/cards/raft.js';
