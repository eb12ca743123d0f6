// Part 5d has Raft's words and timer, but no cards of its own.

export { raft as topic } from '../../../../stage4-raft/lessons/4a-election/cards/raft.js';
