#include "pair_set.h"

#include <algorithm>

#include "runtime/check.h"

namespace octet::crdt {

/// The new addition replaces any earlier ones, so that repeating it doesn't grow the state (7b.7).
void PairSet::add(const std::string& key, const std::string& value) {
  remove(key, value);

  const Dot dot{replica_, ++context_[replica_]};
  present_.insert({key, value, dot});
}

void PairSet::remove(const std::string& key, const std::string& value) {
  std::erase_if(present_, [&](const Addition& addition) {
    return addition.key == key && addition.value == value;
  });
}

void PairSet::remove_key(const std::string& key) {
  std::erase_if(present_, [&](const Addition& addition) { return addition.key == key; });
}

void PairSet::merge(const PairSet& other) {
  // If the other replica has seen one of our additions but doesn't hold it, it was removed.
  std::erase_if(present_, [&](const Addition& addition) {
    OCTET_CHECK(has_seen(addition.dot), "a replica has seen every addition that it holds");
    return other.has_seen(addition.dot) && !other.present_.contains(addition);
  });

  // If we haven't seen one of its additions, that addition is new.
  for (const Addition& addition : other.present_) {
    if (!has_seen(addition.dot)) present_.insert(addition);
  }

  // Merge the contexts last. Otherwise, each new pair would seem to be one that we had removed.
  for (const auto& [replica, count] : other.context_) {
    context_[replica] = std::max(context_[replica], count);
  }
}

bool PairSet::has_seen(Dot dot) const {
  const auto seen = context_.find(dot.replica);
  return seen != context_.end() && dot.number <= seen->second;
}

}  // namespace octet::crdt
