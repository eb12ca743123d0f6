#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "runtime/codec/bytes.h"
#include "stage7-crdt-bft/apps/editor/characters.h"

namespace octet::editor {

/// A vector clock: how many changes of each author a replica has.
using VectorClock = std::array<std::uint32_t, authors.size()>;

/// What take_changes() has returned after an edit.
struct Change {
  Author author = 0;
  VectorClock known = {};        // by its author, this change included
  std::uint32_t characters = 0;  // that its author had written by then, erased ones included
  Bytes bytes;
};

/// What a server sends to another one. It repeats a message until the other one has confirmed it.
struct Message {
  Author from = 0;
  std::vector<Change> changes;  // in order, and only the sender's own
  bool was_delayed = false;     // because the two were not connected
  std::optional<Stamp> cursor;  // the character to the left of the author's cursor, 0 for none
};

}  // namespace octet::editor
