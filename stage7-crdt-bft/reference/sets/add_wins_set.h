#pragma once

#include <set>
#include <string>

#include "pair_set.h"

namespace octet::crdt {

/// Observed-remove set, in which an addition beats a concurrent removal, stored as pairs that all
/// have the empty key.
class AddWinsSet {
 public:
  explicit AddWinsSet(ReplicaId replica) : pairs_(replica) {}

  void add(const std::string& element) { pairs_.add("", element); }
  void remove(const std::string& element) { pairs_.remove("", element); }
  std::set<std::string> elements() const;

  void merge(const AddWinsSet& other) { pairs_.merge(other.pairs_); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(pairs_);
  }

 private:
  PairSet pairs_;
};

}  // namespace octet::crdt
