#include "leader_log.h"

#include <algorithm>
#include <utility>

#include "runtime/check.h"

namespace octet::multi_leader {
namespace {

std::uint64_t count_in(const VersionVector& known, NodeId origin) {
  const auto position = known.find(origin);
  return position == known.end() ? 0 : position->second;
}

}  // namespace

bool LeaderLog::can_accept(const Update& update) const {
  const bool is_next = update.number == count(update.origin) + 1;
  return is_next && std::ranges::all_of(update.dependencies, [this](const auto& entry) {
           return count(entry.first) >= entry.second;
         });
}

void LeaderLog::accept(Update update) {
  OCTET_CHECK(can_accept(update), "a gap in the log would make known() wrong");
  known_[update.origin] = update.number;
  updates_.push_back(std::move(update));
}

Updates LeaderLog::missing_from(const VersionVector& known, std::size_t max_count) const {
  if (known == known_) return {};  // avoid scanning the log in the common case

  Updates missing;
  for (const Update& update : updates_) {
    if (update.number <= count_in(known, update.origin)) continue;
    if (missing.updates.size() == max_count) {
      missing.more = true;
      break;
    }
    missing.updates.push_back(update);
  }
  return missing;
}

std::uint64_t LeaderLog::count(NodeId origin) const {
  return count_in(known_, origin);
}

}  // namespace octet::multi_leader
