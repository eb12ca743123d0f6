#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/node.h"
#include "runtime/operators.h"
#include "runtime/random.h"

/// Part 3a: placement. A *placement* decides which node owns which key. Because it depends only on
/// the members and the key, every process computes the same owner without any coordination (3a.1).
/// Numbers in parentheses refer to the rules of lesson 3a.
///
/// ModuloPlacement, HashRing (Karger et al. 1997) and Rendezvous (Thaler and Ravishankar 1998) have
/// the same functions:
///
///     // Adds a member, or updates the weight of an existing one.
///     void add(const Member& member);
///     // Removes a member. Does nothing if there is no such member.
///     void remove(NodeId id);
///     // The owner of the key, or nothing if there are no members.
///     std::optional<NodeId> owner(std::string_view key) const;
///     // The first `nodes` nodes that store replicas of the key.
///     std::vector<NodeId> preference_list(std::string_view key, std::size_t nodes) const;
///
/// A preference list starts with the owner and contains no node twice. If `nodes` exceeds the
/// number of members, the list contains all of them. A shorter list is always a prefix of a longer
/// one (3a.5).
namespace octet::placement {

using operators::operator==, operators::operator<<;

/// Maps arbitrary bytes to 64 bits. Each placement is given a hash function, which it must use for
/// all its hashing. You decide which bytes represent a node or a token. You may mix() the results,
/// except that ModuloPlacement uses the hash of a key unchanged. The tests also supply bad hash
/// functions that map many keys or nodes to the same value. Shares may then be uneven, but all
/// other rules still apply.
using Hash = std::uint64_t (*)(std::string_view bytes);

/// Default hash function, with well-distributed results.
inline std::uint64_t good_hash(std::string_view bytes) {
  return mix(hash_of(bytes));
}

struct Member {
  NodeId id;
  std::uint32_t weight = 1;  // at least 1; a member's share of keys is proportional (3a.6)
  bool operator==(const Member&) const = default;
};

/// Half-open interval of keys, [begin, end), in byte order. If `end` is absent, the range has no
/// upper bound.
struct Range {
  std::string begin;
  std::optional<std::string> end;
  NodeId owner;
  /// Increases whenever the range is split, merged or moved (3a.7), so an older epoch reveals that
  /// a client's map is stale.
  std::uint64_t epoch = 1;
  bool operator==(const Range&) const = default;
};

}  // namespace octet::placement
