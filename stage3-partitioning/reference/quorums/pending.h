#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "quorum.h"
#include "session.h"
#include "stage3-partitioning/api/store.h"
#include "versions.h"

namespace octet::store {

/// What a request writes, and the context that says which versions it replaces.
struct Write {
  std::optional<std::string> value;  // nothing: the key is deleted
  VersionVector context;
  bool operator==(const Write&) const = default;
};

/// A request that this node coordinates. It reads copies, stores copies, or first reads and then
/// stores.
struct Pending {
  enum class Step : std::uint8_t {
    reading,    // until enough copies have answered
    storing,    // until enough have it on disk
    repairing,  // the application has its answer; late copies may still need a repair
  };

  std::string key;
  Level level = Level::eventual;
  Session session = {};
  std::optional<Write> write = {};  // set for a Put or Delete

  Step step = Step::reading;
  Quorum quorum = {};  // the copies that have answered in this step
  std::uint32_t attempts = 0;
  std::map<Slot, Siblings> answers = {};  // of copies, not of fallbacks
  Siblings copy = {};  // everything that was read, merged; or what is being stored
  bool operator==(const Pending&) const = default;

  // levels.cc
  bool needs_read_phase() const;
  std::vector<std::string> visible_values() const;
};

}  // namespace octet::store
