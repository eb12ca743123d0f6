#pragma once

// Precompiled header for node-based solutions.
#include "cmake/headers/standard.h"
#include "runtime/print.h"
#include "runtime/type_erasure/erased_node.h"

#ifdef __clang__  // GCC would instantiate them again for every object
/// These functions are never called. They instantiate what most nodes need, so that an edit doesn't
/// wait for it.
namespace octet::precompiled {

template <class Value>
void use_field(Value value) {
  Value copy = value;
  copy = value;
  copy = std::move(value);
  if (copy == Value()) decode(encode(copy), copy);
  codec::to_json(copy);
}

template <class Value>
void use_containers_of(Value value) {
  std::set<Value> set{value};
  set.insert(value);
  if (set.contains(value)) set.erase(value);
  std::vector<Value> vector;
  vector.push_back(value);

  use_field(value);
  use_field(set);
  use_field(vector);
  use_field(std::optional(value));
}

inline void use_common_fields() {
  use_containers_of(NodeId());
  use_containers_of(std::string());
  use_containers_of(std::uint64_t());
  use_field(true);
  use_field(Time());
  use_field(Duration());
}

}  // namespace octet::precompiled
#endif
