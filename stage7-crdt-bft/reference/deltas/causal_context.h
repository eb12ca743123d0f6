#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "sets/pair_set.h"

namespace octet::crdt {

/// Set of dots, compressed by using a version vector for each replica's contiguous prefix and a
/// "dot cloud" for any dots beyond a gap, which a delta can contain.
class CausalContext {
 public:
  bool contains(Dot dot) const;
  /// Returns the lowest dot of `replica` that is not in the set.
  Dot next(ReplicaId replica) const;

  void insert(Dot dot);
  void merge(const CausalContext& other);

  bool operator==(const CausalContext&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(version_vector_, dot_cloud_);
  }

 private:
  void compact();

  std::map<ReplicaId, std::uint64_t> version_vector_;  // all dots from 1 to this number
  std::set<Dot> dot_cloud_;
};

}  // namespace octet::crdt
