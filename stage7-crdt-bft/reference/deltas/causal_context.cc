#include "causal_context.h"

#include <algorithm>

namespace octet::crdt {

bool CausalContext::contains(Dot dot) const {
  return dot.number < next(dot.replica).number || dot_cloud_.contains(dot);
}

Dot CausalContext::next(ReplicaId replica) const {
  const auto last = version_vector_.find(replica);
  return {replica, last == version_vector_.end() ? 1 : last->second + 1};
}

void CausalContext::insert(Dot dot) {
  dot_cloud_.insert(dot);
  compact();
}

void CausalContext::merge(const CausalContext& other) {
  for (const auto& [replica, number] : other.version_vector_) {
    version_vector_[replica] = std::max(version_vector_[replica], number);
  }
  dot_cloud_.insert(other.dot_cloud_.begin(), other.dot_cloud_.end());
  compact();
}

/// Folds contiguous dots from the cloud into the version vector, which takes a single pass because
/// the cloud is sorted.
void CausalContext::compact() {
  std::erase_if(dot_cloud_, [this](Dot dot) {
    const Dot expected = next(dot.replica);
    if (dot == expected) version_vector_[dot.replica] = dot.number;
    return dot <= expected;
  });
}

}  // namespace octet::crdt
