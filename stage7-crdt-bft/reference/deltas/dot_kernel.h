#pragma once

#include <set>
#include <string>

#include "causal_context.h"

namespace octet::crdt {

/// The add-wins set of part 7b, extended so that an instance can be either a whole state or a
/// delta. It uses that part's additions, whose keys stay empty.
class DotKernel {
 public:
  /// Each update returns its delta, a small state that other replicas can merge.
  DotKernel add(const std::string& element, ReplicaId replica);
  DotKernel remove(const std::string& element);

  /// Joins `other` into this state and returns whether anything changed.
  bool merge(const DotKernel& other);

  const std::set<Addition>& present() const { return present_; }

  bool operator==(const DotKernel&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(present_, context_);
  }

 private:
  std::set<Addition> present_;
  CausalContext context_;
};

}  // namespace octet::crdt
