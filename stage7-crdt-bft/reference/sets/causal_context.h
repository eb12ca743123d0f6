#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>

#include "stage7-crdt-bft/api/sets.h"

namespace octet::crdt {

/// Names an addition: a replica numbers its additions from 1 on.
struct Dot {
  ReplicaId replica = 0;
  std::uint64_t number = 0;
  auto operator<=>(const Dot&) const = default;
};

/// A set of dots. Of each replica it mostly has all up to some number, and then it stores only this
/// number. Only the changes of part 7d have gaps.
class CausalContext {
 public:
  bool contains(Dot dot) const;
  /// The first dot of this replica that is missing.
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
