#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "cross-shard/commit_messages.h"
#include "request.h"

/// The messages between clients, groups and controllers. A message for a group goes to all its
/// servers, so nobody needs to know who leads. The leader puts it into the log.
namespace octet::shards {

/// Asks for the latest map, if it is later than this epoch.
struct QueryMap {
  Epoch known{};
};

/// Answers a QueryMap, or a Request for a shard that the group does not serve.
struct NewMap {
  Map map;
};

/// A group has stopped serving a shard, and gives it to its owner in `map`. Each handover of a
/// shard has a later map than the one before, so the epoch identifies it.
struct Handover {
  Shard shard{};
  Group from;
  Map map;
  std::uint64_t keys = 0;  // for View::Held
  std::string content;     // an encoded ShardState
  bool operator==(const Handover&) const = default;
};

/// The handover with this epoch is in the log of the new owner. The old owner may delete its copy.
struct HandoverAck {
  Shard shard{};
  Epoch epoch{};
};

using Message =
    std::variant<Request, Reply, QueryMap, NewMap, Handover, HandoverAck, CommitMessage>;

/// A message that a group wants to send, with its receivers.
struct Envelope {
  std::vector<NodeId> to;
  Message message;
};
using Envelopes = std::vector<Envelope>;

}  // namespace octet::shards
