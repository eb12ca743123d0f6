#pragma once

#include <cstdint>
#include <optional>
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

/// One chunk of a shard that a group gives to its owner in `map`. Each handover of a shard has a
/// later map than the one before, so the epoch identifies it.
struct Handover {
  Shard shard{};
  Group from;
  Map map;
  std::optional<std::uint64_t> size;  // of all chunks, once the group has stopped serving the shard
  std::uint64_t offset = 0;           // of this one
  std::string chunk;
};

/// The first `received` bytes of a handover are in the log of the new owner, which needs more.
struct ChunkAck {
  Shard shard{};
  Epoch epoch{};
  std::uint64_t received = 0;
};

/// The handover with this epoch is in the log of the new owner. The old owner may delete its copy.
struct HandoverAck {
  Shard shard{};
  Epoch epoch{};
};

using Message =
    std::variant<Request, Reply, QueryMap, NewMap, Handover, HandoverAck, CommitMessage, ChunkAck>;

/// A message that a group wants to send, with its receivers.
struct Envelope {
  std::vector<NodeId> to;
  Message message;
};
using Envelopes = std::vector<Envelope>;

}  // namespace octet::shards
