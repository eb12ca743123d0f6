#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "stage3-partitioning/api/placement.h"

namespace octet::placement {

/// Keys in the order of their bytes, cut into ranges with an owner each, like the tablets of
/// Bigtable (Chang et al. 2006, §5). Every key is always in exactly one range (3a.7).
///
/// Unlike with a hash, neighbouring keys can be read together. In return, somebody must watch where
/// the keys are, and split, merge and move ranges.
///
/// A changed range gets a later epoch than all ranges it was made of. So for any key, the same
/// epoch never means two different ranges. Ranges that did not change keep their epochs.
class RangeMap {
 public:
  /// Begins with one range that has all keys.
  explicit RangeMap(NodeId first_owner);

  Range range_of(std::string_view key) const;
  std::vector<Range> ranges() const;  // in order

  /// Splits the range that contains `at`. The keys from `at` on go to `upper_owner`, and the keys
  /// below stay with their owner. Returns false and changes nothing if a range begins at `at`.
  bool split(std::string_view at, NodeId upper_owner);

  /// Joins the range that begins at `at` with the one below it, whose owner gets both. Returns
  /// false and changes nothing if no range begins at `at`, or if it is the first one.
  bool merge(std::string_view at);

  /// Gives the range that begins at `begin` to another owner. Returns false and changes nothing if
  /// no range begins there.
  bool move(std::string_view begin, NodeId to);

 private:
  struct Assignment {
    NodeId owner;
    std::uint64_t epoch = 1;
  };
  using Ranges = std::map<std::string, Assignment, std::less<>>;  // by their begin

  Range range_at(Ranges::const_iterator place) const;

  Ranges ranges_;
  std::uint64_t last_epoch_ = 1;  // of all ranges
};

}  // namespace octet::placement
