#include "merkle_tree.h"

#include "runtime/random.h"

namespace octet::store {
namespace {

constexpr std::uint32_t bits_per_level = 4;
static_assert(MerkleTree::fan_out == 1U << bits_per_level);

/// Returns log2 of the number of leaves under a subtree at this level.
constexpr std::uint32_t bits_below(std::uint32_t level) {
  return bits_per_level * (MerkleTree::depth - level);
}

constexpr std::uint32_t leaves = 1U << bits_below(0);

}  // namespace

Digest digest_of(std::string_view key, std::string_view state) {
  return Digest{mix(hash_of(key) ^ mix(hash_of(state)))};
}

/// A leaf is the sum of its keys' digests, modulo 2^64, so we can update it without the other keys.
void MerkleTree::change(std::string_view key, Digest before, Digest after) {
  const auto leaf = leaves_.try_emplace(leaf_of(key)).first;
  leaf->second += static_cast<std::uint64_t>(after) - static_cast<std::uint64_t>(before);
  if (leaf->second == 0) leaves_.erase(leaf);
}

std::vector<MerkleTree::Subtree> MerkleTree::children(const Subtree& of) const {
  std::vector<Subtree> children;
  for (std::uint32_t i = 0; i < fan_out; ++i) {
    children.push_back(subtree(of.level + 1, of.position * fan_out + i));
  }
  return children;
}

bool MerkleTree::differs(const Subtree& from) const {
  const bool is_in_tree = from.level <= depth && from.position < leaves >> bits_below(from.level);
  return is_in_tree && subtree(from.level, from.position) != from;
}

std::uint32_t MerkleTree::leaf_of(std::string_view key) {
  return static_cast<std::uint32_t>(mix(hash_of(key), "leaf") % leaves);
}

MerkleTree::Subtree MerkleTree::subtree(std::uint32_t level, std::uint32_t position) const {
  const std::uint32_t first = position << bits_below(level);
  const auto end = leaves_.lower_bound(first + (1U << bits_below(level)));
  std::uint64_t sum = 0;
  for (auto leaf = leaves_.lower_bound(first); leaf != end; ++leaf) sum += leaf->second;
  return {level, position, Digest{sum}};
}

}  // namespace octet::store
