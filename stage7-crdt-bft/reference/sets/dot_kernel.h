#pragma once

#include <compare>
#include <set>
#include <string>

#include "causal_context.h"

namespace octet::crdt {

/// A value that was added to a key.
struct Addition {
  std::string key;
  std::string value;
  Dot dot;
  auto operator<=>(const Addition&) const = default;
};

/// The additions that nobody has removed, and the names of all additions so far. So a removal needs
/// no record of its own: if a replica has seen an addition and no longer has it, somebody has
/// removed it (Bieniusa et al. 2012).
class DotKernel {
 public:
  /// These return the change alone. It is a state, too, and others can merge it (part 7d).
  DotKernel add(const std::string& key, const std::string& value, ReplicaId replica);
  DotKernel remove(const std::string& key, const std::string& value);
  DotKernel remove_key(const std::string& key);

  /// Returns whether the other state had anything new.
  bool merge(const DotKernel& other);

  const std::set<Addition>& present() const { return present_; }

  bool operator==(const DotKernel&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(present_, context_);
  }

 private:
  DotKernel remove_between(const Addition& first, const Addition& end);

  std::set<Addition> present_;
  CausalContext context_;
};

}  // namespace octet::crdt
