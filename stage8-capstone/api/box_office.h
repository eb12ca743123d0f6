#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "runtime/clock.h"
#include "runtime/node.h"
#include "runtime/operators.h"
#include "stage4-raft/api/kv.h"

/// Part 8k: a box office. Numbers in parentheses refer to the rules of lesson 8k.
///
///     users ──▶ gateways ──▶ application servers ──▶ their processors
///                                                ──▶ the replicated store of part 4d
///                                                ──▶ a payment provider
///
/// You write the gateways and the application servers as nodes and design the messages between
/// them, while everything else is reached through the inputs and outputs below. Since their disks
/// do not survive a crash, any durable state has to be kept in the store.
namespace octet::box_office {

using operators::operator==, operators::operator<<;

/// How long a user will wait for a response before giving up.
inline constexpr Duration user_timeout = std::chrono::seconds(1);
/// Staleness bound: a seat map must show every purchase that was confirmed at least this long
/// before the map was requested (8k.4).
inline constexpr Duration max_staleness = std::chrono::seconds(8);

inline constexpr std::uint32_t sections = 8;
inline constexpr std::uint32_t seats_per_section = 64;

struct Config {
  std::vector<NodeId> gateways;
  std::vector<NodeId> servers;
  std::size_t cores = 1;   // per application server
  std::uint64_t seed = 0;  // differs per node; use it to seed a balancer or retry policy
};

// Requests from users to a gateway.

/// Requests the seat map of a section.
struct Browse {
  std::uint32_t section = 0;
};
/// Requests the purchase of a seat. When a user retries, she sends the same order number and seat.
struct Buy {
  std::uint64_t order = 0;  // never 0
  std::uint32_t section = 0;
  std::uint32_t seat = 0;  // within the section
};
struct Request {
  std::uint64_t id = 0;      // unique, even for a retry
  std::uint64_t client = 0;  // the sender's address
  std::variant<Browse, Buy> operation;
};

// Responses from a gateway to users.

struct SeatMap {
  std::uint64_t taken = 0;  // bit i is set if seat i is no longer available
};
/// The order owns the seat and has been charged for it.
struct Confirmed {};
/// The seat belongs to another order, and this order has not been and will never be charged.
struct SoldOut {};
/// Tells the user to retry, without indicating whether a purchase has gone through.
struct Unavailable {};
using Result = std::variant<SeatMap, Confirmed, SoldOut, Unavailable>;

struct Response {
  std::uint64_t id = 0;
  Result result;
};

using GatewayInput = std::variant<Request>;
using GatewayOutput = std::variant<Response>;

// Calls from an application server to its environment, and their results. After a crash, a server
// never receives the results of earlier calls.

/// Spends the processor time that a request costs: parsing, authentication and rendering. Every
/// result except Unavailable requires it (8k.5). When all cores are busy, work waits in order of
/// arrival, and it cannot be canceled.
struct Work {
  std::uint64_t job = 0;      // a number of your choice, echoed in Worked
  std::uint64_t request = 0;  // the Request::id that this work is for
};
struct Worked {
  std::uint64_t job = 0;
};

/// Charges the customer of an order. The provider never declines and offers no refunds. If it has
/// seen the idempotency key before, it responds without charging again. Either the Charge or its
/// response may be lost.
struct Charge {
  std::string idempotency_key;
  std::uint64_t order = 0;
};
struct Charged {
  std::string idempotency_key;
};

/// You can choose any number for a kv::Call, which completes as described in stage 4's api/kv.h.
/// Because the store's capacity is finite, the calls from all servers wait in a single queue.
using ServerOutput = std::variant<Work, Charge, kv::Call>;
using ServerInput = std::variant<Worked, Charged, kv::Done, kv::Failed, kv::Unknown>;

/// Converts a node's time to the type used by the classes of the other parts.
inline Clock::time_point to_clock(Time time) {
  return Clock::time_point(time.time_since_epoch());
}

}  // namespace octet::box_office
