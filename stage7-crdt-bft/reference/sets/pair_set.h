#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "stage7-crdt-bft/api/sets.h"

namespace octet::crdt {

/// Uniquely identifies an addition by replica and per-replica sequence number, starting at 1.
struct Dot {
  ReplicaId replica = 0;
  std::uint64_t number = 0;
  auto operator<=>(const Dot&) const = default;
};

/// One addition of `value` to `key`, tagged with a unique dot.
struct Addition {
  std::string key;
  std::string value;
  Dot dot;
  auto operator<=>(const Addition&) const = default;
};

/// Observed-remove set of (key, value) pairs, on which both AddWinsSet and AddWinsMap are built.
///
/// It needs no tombstones, because an addition that a replica has seen but no longer holds must
/// have been removed (Bieniusa et al. 2012).
class PairSet {
 public:
  explicit PairSet(ReplicaId replica) : replica_(replica) {}

  void add(const std::string& key, const std::string& value);
  void remove(const std::string& key, const std::string& value);
  void remove_key(const std::string& key);
  const std::set<Addition>& present() const { return present_; }

  void merge(const PairSet& other);
  template <class Archive>
  void serialize(Archive& archive) {
    archive(present_, context_);
  }

 private:
  bool has_seen(Dot dot) const;

  ReplicaId replica_;
  std::set<Addition> present_;
  std::map<ReplicaId, std::uint64_t> context_;  // how many of each replica's additions we have seen
};

}  // namespace octet::crdt
