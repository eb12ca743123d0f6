#pragma once

namespace octet::sim {

/// Signs that a test tests less than it seems to. Each of them fails the test unless it is allowed
/// here. The simulator and the model checker both take these options.
struct Leniency {
  /// Messages to nodes that the test never adds are lost, and their links can be cut.
  bool unknown_nodes = false;
  /// Inputs, messages and outputs are just bytes, which a node drops if it can't decode them.
  bool foreign_types = false;
  /// Invariants wait for the next scheduled event after an input or a restart, and may never run.
  bool skipped_checks = false;
  /// We don't repeat runs or handlers to see whether they have the same effects.
  bool nondeterminism = false;
  /// A search merges nodes that differ in a member which serialize() and operator== both omit.
  bool unlisted_members = false;

  /// For code that runs other people's nodes, and judges them by its own rules.
  static constexpr Leniency everything() { return {true, true, true, true, true}; }
};

}  // namespace octet::sim
