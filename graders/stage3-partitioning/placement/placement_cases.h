#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/random.h"
#include "stage3-partitioning/api/solution.h"

/// Test cases for placements: keys and members.
namespace octet::grading::placing {

using placement::AnyPlacement;
using placement::HashKind;
using placement::Member;

/// One of the three placements with the same functions.
struct Kind {
  std::string name;  // as in "HashRing"
  std::function<std::unique_ptr<AnyPlacement>(HashKind hash)> make;
};
Kind modulo();
Kind hash_ring(std::uint32_t tokens);
Kind rendezvous();

/// The beginning of all keys from user_keys(). Two hashes put such keys behind or before
/// everything else.
inline constexpr std::string_view user = "user/";

/// The empty key, keys with any bytes, long keys, and names of users.
std::vector<std::string> edge_case_keys(Random& random);

/// Different names of users. Every second one has zero bytes in the middle, some of them 300.
std::vector<std::string> user_keys(Random& random, std::size_t count);

/// Different ids in random order: small ones, large ones below UINT32_MAX, and some with equal
/// lower bits.
std::vector<NodeId> random_ids(Random& random, std::size_t count);

/// Members with random ids and weights of 1 to 4.
std::vector<Member> random_members(Random& random, std::size_t count);

inline constexpr std::size_t sizes[] = {1, 2, 3, 4, 5, 7};

/// For example: node 3.
std::string to_text(NodeId id);

/// For example: node 3, node 7. Without ids: nobody.
std::string to_text(const std::vector<NodeId>& ids);

/// A readable form of a key with any bytes.
std::string quote_key(std::string_view key);

}  // namespace octet::grading::placing
