#include "add_wins_set.h"

#include <ranges>

namespace octet::crdt {

std::set<std::string> AddWinsSet::elements() const {
  return pairs_.present() | std::views::transform(&Addition::value) | std::ranges::to<std::set>();
}

}  // namespace octet::crdt
