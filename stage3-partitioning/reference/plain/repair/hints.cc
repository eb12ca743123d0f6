#include "hints.h"

namespace octet::store {

Siblings Hints::merge(slots::Slot slot, const std::string& key, const Siblings& copy) {
  Siblings& hint = hints_[slot][key];
  hint.merge(copy);
  return hint;
}

Siblings Hints::copy_of(const std::string& key) const {
  Siblings copy;
  for (const auto& [slot, keys] : hints_) {
    if (keys.contains(key)) copy.merge(keys.at(key));
  }
  return copy;
}

}  // namespace octet::store
