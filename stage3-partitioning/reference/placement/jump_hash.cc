#include "jump_hash.h"

#include "fraction.h"
#include "runtime/random.h"

#include <algorithm>

namespace octet::placement {

/// Imagine adding buckets one at a time, with the key occasionally jumping to the newest. After a
/// jump to `bucket`, the key is still there at i buckets with probability (bucket + 1) / i, which
/// allows us to compute the next jump from one random number instead of visiting every bucket.
std::uint32_t jump_bucket(std::uint64_t hash, std::uint32_t buckets) {
  std::uint32_t bucket = 0;
  for (;;) {
    hash = mix(hash);
    const double next = (bucket + 1.0) / between_0_and_1(hash);
    if (next >= buckets) return bucket;
    bucket = static_cast<std::uint32_t>(next);
  }
}

JumpPlacement::JumpPlacement(Hash hash) : hash_(hash) {}

void JumpPlacement::add(NodeId id) {
  const bool is_new = !std::ranges::contains(nodes_, id);
  if (is_new) nodes_.push_back(id);
}

bool JumpPlacement::remove(NodeId id) {
  if (nodes_.empty() || nodes_.back() != id) return false;
  nodes_.pop_back();
  return true;
}

std::optional<NodeId> JumpPlacement::owner(std::string_view key) const {
  if (nodes_.empty()) return std::nullopt;
  return nodes_[jump_bucket(hash_(key), static_cast<std::uint32_t>(nodes_.size()))];
}

}  // namespace octet::placement
