#pragma once

#include <compare>
#include <cstdint>

#include "stage5-membership/api/shards.h"

/// The messages between a client and the shard, or the controllers, that execute its call.
namespace octet::shards {

/// Identifies a call. A client starts a new incarnation after a crash, and counts its calls from 1
/// again.
struct CallId {
  NodeId client;
  std::uint64_t incarnation = 0;
  std::uint64_t number = 0;
  auto operator<=>(const CallId&) const = default;
};

struct Request {
  CallId id;
  std::uint64_t first_open = 0;  // earlier calls have ended, so their results can be forgotten
  Operation operation;
  bool operator==(const Request&) const = default;
};

struct Reply {
  CallId id;
  Result result;
};

inline const std::string& key_of(const kv::Operation& operation) {
  return std::visit([](const auto& any) -> const std::string& { return any.key; }, operation);
}

inline bool is_get(const Operation& operation) {
  return std::get_if<kv::Get>(std::get_if<kv::Operation>(&operation)) != nullptr;
}

/// The shard that executes an operation on keys and remembers its result: that of the first key.
inline Shard home_of(const Map& map, const Operation& operation) {
  const auto* all = std::get_if<Transaction>(&operation);
  if (all == nullptr) return shard_of(map, key_of(std::get<kv::Operation>(operation)));
  return shard_of(map, all->steps.empty() ? all->expected.begin()->first : key_of(all->steps[0]));
}

}  // namespace octet::shards
