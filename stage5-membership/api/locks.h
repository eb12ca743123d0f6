#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 5f: distributed locks for processes that can crash or pause (Burrows 2006; Hunt et al.
/// 2010). Numbers in parentheses refer to the rules of lesson 5f.
///
/// The lock service is a replicated state machine, whose state must depend only on the sequence of
/// commands so that all replicas agree:
///
///     // Executes the next command in the log and returns the events for clients, in order.
///     std::vector<Event> apply(const Command& command);
///
/// Two small classes protect the resource behind a lock. Clients use Lease to check whether their
/// locks are still valid:
///
///     // Called when sending a request that opens or renews the session. Request numbers
///     // increase, except that a retry reuses the original number.
///     void sent(std::uint64_t request, Time now);
///     void answered(std::uint64_t request, Duration lease);
///     bool is_valid(Time now) const;
///
/// The resource, such as a file server, uses Fence to decide whether to accept a write:
///
///     bool admits(const std::string& lock, std::uint64_t token);
namespace octet::locks {

using operators::operator==, operators::operator<<;

/// Unique session identifier, which is chosen by the client and never reused.
using SessionId = std::uint64_t;

/// Opens a session, which will expire if it is not renewed within the `lease` duration (5f.3).
struct Open {
  SessionId session = 0;
  Duration lease = std::chrono::seconds(10);
};
struct Renew {
  SessionId session = 0;
};
/// Requests a lock, which is granted once no earlier request holds or awaits that lock (5f.1).
struct Acquire {
  SessionId session = 0;
  std::string lock;
  std::uint64_t request = 0;  // at least 1; increases with each request, except for retries
};
/// Releases the lock, or cancels the request if it is still waiting in the queue.
struct Release {
  SessionId session = 0;
  std::string lock;
  std::uint64_t request = 0;  // same number as in the Acquire
};
/// Closes a session, releasing its locks and canceling any queued requests.
struct Close {
  SessionId session = 0;
};
/// Advances the state machine's clock when there are no client requests.
struct Tick {};
/// Marks a leader change, after which `Command::now` comes from a clock that is unrelated to the
/// previous leader's (5f.4).
struct Elected {};

/// Timestamped operation, as stored in the replicated log.
struct Command {
  Time now;  // when the entry was appended, on the leader's clock
  std::variant<Open, Renew, Acquire, Release, Close, Tick, Elected> what;
};

/// Notifies a session that it now holds the lock.
struct Granted {
  SessionId session = 0;
  std::string lock;
  std::uint64_t request = 0;
  std::uint64_t token = 0;  // fencing token, which increases with each grant of this lock (5f.2)
  bool operator==(const Granted&) const = default;
};
/// Reports that a session was not renewed in time, and has lost its locks and queued requests.
struct Expired {
  SessionId session = 0;
  bool operator==(const Expired&) const = default;
};
/// Reports that a command had no effect because the session does not exist.
struct NoSession {
  SessionId session = 0;
  bool operator==(const NoSession&) const = default;
};
using Event = std::variant<Granted, Expired, NoSession>;

}  // namespace octet::locks
