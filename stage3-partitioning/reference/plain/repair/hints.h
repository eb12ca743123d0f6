#pragma once

#include <map>
#include <string>

#include "quorums/versions.h"
#include "stage3-partitioning/api/slots.h"

namespace octet::store {

/// Record of the state that this node keeps for a key, as a fallback for the owner of `slot`.
struct Hint {
  slots::Slot slot{};
  std::string key;
  Siblings copy;
};

/// The writes that a node keeps as a fallback (3e.7). They stay here until part 3f hands them over.
class Hints {
 public:
  using Keys = std::map<std::string, Siblings>;

  /// Merges `copy` into the hint for this slot and key, and returns the result.
  Siblings merge(slots::Slot slot, const std::string& key, const Siblings& copy);

  /// Returns the key's hints from all slots, merged. We might have stood in for one owner during a
  /// write, and be standing in for another during the read.
  Siblings copy_of(const std::string& key) const;

  const std::map<slots::Slot, Keys>& by_slot() const { return hints_; }

  bool operator==(const Hints&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(hints_);
  }

 private:
  std::map<slots::Slot, Keys> hints_;
};

}  // namespace octet::store
