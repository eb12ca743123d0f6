#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "stage7-crdt-bft/api/pbft.h"

namespace octet::pbft {

/// The result of a client's request.
struct LastReply {
  std::uint64_t number = 0;
  std::optional<std::uint64_t> balance = {};
  bool operator==(const LastReply&) const = default;
};

/// The part of a replica's state that depends only on the executed requests. So it is the same at
/// all correct replicas.
struct Service {
  std::uint64_t executed = 0;  // the number of requests
  Bank bank = {};
  std::map<NodeId, LastReply> last_replies = {};  // to each client's latest request
  bool operator==(const Service&) const = default;

  /// Numbers rise, so a request with an older number is a duplicate.
  bool has_executed(NodeId client, std::uint64_t number) const {
    const auto answer = last_replies.find(client);
    return answer != last_replies.end() && number <= answer->second.number;
  }

  Executed execute(NodeId client, std::uint64_t number, const Payment& payment) {
    const auto balance = bank.pay(payment);
    last_replies[client] = {number, balance};
    return {++executed, client, number, payment, balance};
  }
};

}  // namespace octet::pbft
