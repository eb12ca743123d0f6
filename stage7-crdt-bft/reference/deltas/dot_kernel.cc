#include "dot_kernel.h"

#include "runtime/check.h"

namespace octet::crdt {

/// Replacing earlier additions of the same element prevents repeated adds from growing the state.
DotKernel DotKernel::add(const std::string& element, ReplicaId replica) {
  DotKernel change = remove(element);
  const Addition addition{"", element, context_.next(replica)};

  OCTET_CHECK(!context_.contains(addition.dot), "no two additions share a dot");
  for (DotKernel* const state : {this, &change}) {
    state->present_.insert(addition);
    state->context_.insert(addition.dot);
  }
  return change;
}

/// The delta has seen the removed additions but doesn't hold them.
DotKernel DotKernel::remove(const std::string& element) {
  DotKernel change;
  auto removed = present_.lower_bound({"", element, Dot{}});
  while (removed != present_.end() && removed->value == element) {
    change.context_.insert(removed->dot);
    removed = present_.erase(removed);
  }
  return change;
}

bool DotKernel::merge(const DotKernel& other) {
  const CausalContext before = context_;
  const std::size_t removed = std::erase_if(present_, [&](const Addition& addition) {
    OCTET_CHECK(context_.contains(addition.dot), "a replica has seen every addition that it holds");
    return other.context_.contains(addition.dot) && !other.present_.contains(addition);
  });

  for (const Addition& addition : other.present_) {
    if (!context_.contains(addition.dot)) present_.insert(addition);
  }

  context_.merge(other.context_);
  return removed > 0 || context_ != before;
}

}  // namespace octet::crdt
