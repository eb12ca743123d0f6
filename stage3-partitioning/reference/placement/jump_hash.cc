#include "jump_hash.h"

#include "runtime/check.h"
#include "runtime/contains.h"

namespace octet::placement {

/// Imagine adding buckets one at a time, with the key occasionally jumping to the newest. After a
/// jump to `bucket`, the next jump lands beyond bucket b with probability (bucket + 1) / (b + 1),
/// which allows us to compute the destination from one random number instead of visiting every
/// bucket. We use the paper's generator for compatibility with other implementations.
std::uint32_t jump_bucket(std::uint64_t hash, std::uint32_t buckets) {
  std::uint64_t bucket = 0;
  std::uint64_t next = 0;
  while (next < buckets) {
    bucket = next;
    hash = hash * 2862933555777941757 + 1;
    const double random = static_cast<double>((hash >> 33) + 1) * 0x1p-31;  // in (0, 1]
    next = static_cast<std::uint64_t>(static_cast<double>(bucket + 1) / random);
    OCTET_CHECK(next > bucket, "a key only ever jumps to a later bucket");
  }
  return static_cast<std::uint32_t>(bucket);
}

JumpPlacement::JumpPlacement(Hash hash) : hash_(hash) {}

void JumpPlacement::add(NodeId id) {
  const bool is_new = !contains(nodes_, id);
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
