#pragma once

#include <variant>
#include <vector>

#include "stage5-membership/api/shards.h"

/// The messages between clients, groups and controllers. You may change all of them.
namespace octet::shards {

/// A client asks for an operation. As in 4d, it must take effect only once.
struct Request {
  Operation operation;
};

struct Reply {
  Result result;
};

// Add the messages with which nodes learn the map, and with which groups move a shard.
using Message = std::variant<Request, Reply>;

/// A message that a group wants to send, with its receivers.
struct Envelope {
  std::vector<NodeId> to;
  Message message;
};
using Envelopes = std::vector<Envelope>;

}  // namespace octet::shards
