#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

namespace octet::store {

/// A fingerprint of one copy of a key, or of many.
enum class Digest : std::uint64_t {};

/// The digest of a key and the bytes of its copy. A missing key has Digest{}.
Digest digest_of(std::string_view key, std::string_view state);

/// The keys of one slot as a tree of digests (Merkle 1987; DeCandia et al. 2007, §4.7). Two trees
/// with equal roots are equal, except by chance (2^-64). Otherwise the difference lies below a
/// child that differs.
///
/// Keys are spread over the leaves by their hash. The digest of a part is the sum of the digests of
/// its keys, so a change of one key costs the same however many keys there are. It is a sum,
/// because equal digests would cancel out in an exclusive or.
class MerkleTree {
 public:
  static constexpr std::uint32_t fan_out = 16;
  static constexpr std::uint32_t depth = 3;  // levels from the root to the leaves

  /// A node of the tree.
  struct Subtree {
    std::uint32_t level = 0;     // 0 for the root
    std::uint32_t position = 0;  // on its level, from the left
    Digest digest{};
    bool operator==(const Subtree&) const = default;
    bool is_leaf() const { return level == depth; }
  };

  /// The digest of the key changes from `before` to `after`.
  void change(std::string_view key, Digest before, Digest after);

  Subtree root() const { return subtree(0, 0); }
  std::vector<Subtree> children(const Subtree& of) const;

  /// Whether the part at the same place of this tree has another digest. False if trees have no
  /// such place.
  bool differs(const Subtree& from) const;

  /// The leaf that the key belongs to.
  static std::uint32_t leaf_of(std::string_view key);

  bool operator==(const MerkleTree&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(leaves_);
  }

 private:
  Subtree subtree(std::uint32_t level, std::uint32_t position) const;

  std::map<std::uint32_t, std::uint64_t> leaves_;  // their sums; leaves with sum 0 are left out
};

}  // namespace octet::store
