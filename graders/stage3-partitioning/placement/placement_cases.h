#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "stage3-partitioning/api/solution.h"
#include "testing/random.h"

/// Generates keys and members for the placement tests.
namespace octet::grading::placing {

using placement::AnyPlacement;
using placement::HashKind;
using placement::Member;

/// Factory for one of the three placements that implement AnyPlacement.
struct Kind {
  std::string name;  // for example, "HashRing"
  std::function<std::unique_ptr<AnyPlacement>(HashKind hash)> make;
};
Kind modulo();
Kind hash_ring(std::uint32_t tokens);
Kind rendezvous();

/// Prefix of the keys from user_keys(), which two of the bad hash functions map to an extreme
/// value.
inline constexpr std::string_view user = "user/";

/// Returns a mix of empty, binary, long and ordinary keys.
std::vector<std::string> edge_case_keys(Random& random);

/// Returns distinct user keys, half of which contain zero bytes (either 1 or 300).
std::vector<std::string> user_keys(Random& random, std::size_t count);

/// Returns distinct ids in random order, including small ones, large ones just below UINT32_MAX,
/// and some with equal low bits.
std::vector<NodeId> random_ids(Random& random, std::size_t count);

/// Members with random ids and weights of 1 to 4.
std::vector<Member> random_members(Random& random, std::size_t count);

inline constexpr std::size_t sizes[] = {1, 2, 3, 4, 5, 7};

/// Formats an id as "node 3".
std::string to_text(NodeId id);

/// Formats ids as "node 3, node 7", or as "nobody" if there are none.
std::string to_text(const std::vector<NodeId>& ids);

/// Quotes a key for display, escaping and truncating as needed.
std::string quote_key(std::string_view key);

}  // namespace octet::grading::placing
