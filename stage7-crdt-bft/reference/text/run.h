#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "stage7-crdt-bft/api/text.h"

namespace octet::crdt {

/// Names a character. Its clock is a Lamport clock: a replica gives a new character a greater clock
/// than all characters that it knows. So the greater id is the newer one.
struct CharacterId {
  std::uint64_t clock = 0;
  ReplicaId replica = 0;
  auto operator<=>(const CharacterId&) const = default;
};

/// Every character except the first is the left or the right child of another one.
enum class Side : std::uint8_t { left, right };

/// Characters that one replica typed in a row. Their clocks rise by one, and each is the right
/// child of the one before it.
struct Run {
  CharacterId id = {};      // of the first character
  Side side = Side::right;  // of the first character
  std::uint64_t length = 1;
  std::string text = {};  // empty if the characters are erased

  bool is_erased() const { return text.empty(); }
  CharacterId last() const { return {id.clock + length - 1, id.replica}; }
  bool contains(CharacterId other) const {
    return other.replica == id.replica && other.clock - id.clock < length;
  }

  /// Keeps the first `kept` characters, and returns the others.
  Run split(std::uint64_t kept);

  /// Appends `next`, which stands behind this run, if both are one run.
  bool try_append(const Run& next);
};

}  // namespace octet::crdt
