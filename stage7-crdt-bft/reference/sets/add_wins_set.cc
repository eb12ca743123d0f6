#include "add_wins_set.h"

namespace octet::crdt {

std::set<std::string> AddWinsSet::elements() const {
  std::set<std::string> elements;
  for (const Addition& addition : pairs_.present()) elements.insert(addition.value);
  return elements;
}

}  // namespace octet::crdt
