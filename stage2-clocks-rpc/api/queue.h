#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Single-node message queue modeled on Amazon SQS. Because consumers can crash, a delivered
/// message remains in the queue, hidden, until it is acknowledged, and will reappear if no
/// acknowledgment arrives in time. The node itself can crash between any two effects, but its disk
/// survives.
namespace octet::queue {

using operators::operator==, operators::operator<<;

struct Config {
  Duration visibility_timeout{};     // how long a delivered message is hidden
  std::uint32_t max_deliveries = 3;  // per message; at least 1
  bool operator==(const Config&) const = default;
};

/// Adds a message to the queue, which responds with one Accepted carrying the same tag.
struct Enqueue {
  std::uint64_t tag = 0;  // chosen by the application
  std::string body;       // arbitrary bytes, possibly empty
  bool operator==(const Enqueue&) const = default;
};

/// Polls the queue, which responds immediately with one Delivery or Empty carrying the same tag.
struct Receive {
  std::uint64_t tag = 0;
  bool operator==(const Receive&) const = default;
};

/// Reports that a consumer has finished processing a delivery. There is no response.
struct Acknowledge {
  std::uint64_t receipt = 0;  // from the Delivery
  bool operator==(const Acknowledge&) const = default;
};

/// Confirms that the message is durable and will survive any crash.
struct Accepted {
  std::uint64_t tag = 0;
  bool operator==(const Accepted&) const = default;
};

/// Delivers the oldest visible message, in order of acceptance.
struct Delivery {
  std::uint64_t tag = 0;
  std::uint64_t receipt = 0;  // unique for each delivery, even across restarts
  std::string body;
  bool operator==(const Delivery&) const = default;
};

/// Reports that no message is visible. Consumers have to send another Receive to get later
/// messages.
struct Empty {
  std::uint64_t tag = 0;
  bool operator==(const Empty&) const = default;
};

/// Reports a message that was removed from the queue after `max_deliveries` unacknowledged
/// deliveries.
struct DeadLetter {
  std::string body;
  bool operator==(const DeadLetter&) const = default;
};

using Input = std::variant<Enqueue, Receive, Acknowledge>;
using Output = std::variant<Accepted, Delivery, Empty, DeadLetter>;

}  // namespace octet::queue
