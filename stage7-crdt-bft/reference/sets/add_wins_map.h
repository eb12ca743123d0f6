#pragma once

#include <map>
#include <set>
#include <string>

#include "pair_set.h"

namespace octet::crdt {

/// Observed-remove map from keys to sets of values.
class AddWinsMap {
 public:
  explicit AddWinsMap(ReplicaId replica) : pairs_(replica) {}

  void add(const std::string& key, const std::string& value) { pairs_.add(key, value); }
  void remove(const std::string& key, const std::string& value) { pairs_.remove(key, value); }
  void remove_key(const std::string& key) { pairs_.remove_key(key); }
  void write(const std::string& key, const std::string& value);
  std::map<std::string, std::set<std::string>> contents() const;

  void merge(const AddWinsMap& other) { pairs_.merge(other.pairs_); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(pairs_);
  }

 private:
  PairSet pairs_;
};

}  // namespace octet::crdt
