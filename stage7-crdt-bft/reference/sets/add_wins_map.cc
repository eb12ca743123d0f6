#include "add_wins_map.h"

namespace octet::crdt {

void AddWinsMap::write(const std::string& key, const std::string& value) {
  remove_key(key);
  add(key, value);
}

std::map<std::string, std::set<std::string>> AddWinsMap::contents() const {
  std::map<std::string, std::set<std::string>> contents;
  for (const Addition& addition : pairs_.present()) {
    contents[addition.key].insert(addition.value);
  }
  return contents;
}

}  // namespace octet::crdt
