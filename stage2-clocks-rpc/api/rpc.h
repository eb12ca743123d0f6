#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Remote procedure calls (Birrell and Nelson 1984) over a network that can lose, duplicate, delay
/// and reorder messages. The client node accepts calls from its application, and the server node
/// passes them to the *handler*, which is the server's application. You design the messages between
/// the two nodes.
///
/// - The handler executes each call at most once, however often messages are duplicated.
/// - Clients can crash and restart with the records that they persisted. Calls from an earlier
///   incarnation produce no further output, although the handler can still execute each at most
///   once.
/// - Servers do not crash.
namespace octet::rpc {

using operators::operator==, operators::operator<<;

// The client.

struct ClientConfig {
  NodeId server;
  /// Minimum time to wait for a reply before retransmitting a request. The maximum is ten times
  /// this interval.
  Duration retry_interval = std::chrono::milliseconds(100);
  /// How long the client waits for a call's result. Every call must produce its output within
  /// `call_timeout` + `retry_interval`.
  Duration call_timeout = std::chrono::seconds(10);
  bool operator==(const ClientConfig&) const = default;
};

/// Starts a call, possibly while other calls are in flight.
struct Call {
  std::uint64_t tag = 0;  // chosen by the application; can be reused once the call completes
  std::string body;       // arbitrary bytes; calls with equal bodies are still distinct
  bool operator==(const Call&) const = default;
};
using ClientInput = std::variant<Call>;

/// The handler executed the call and returned `result`.
struct Returned {
  std::uint64_t tag = 0;
  std::string result;
};

/// Guarantees that the handler did not execute the call and never will.
struct NotExecuted {
  std::uint64_t tag = 0;
};

/// No reply arrived within `call_timeout`. The handler might have executed the call, might do so
/// later, or might never do so.
struct Unknown {
  std::uint64_t tag = 0;
};

/// Every call has exactly one output, unless its client crashes.
using ClientOutput = std::variant<Returned, NotExecuted, Unknown>;

// The server.

struct ServerConfig {
  bool operator==(const ServerConfig&) const = default;
};

/// Asks the handler to execute a call.
struct Execute {
  std::uint64_t ticket = 0;  // chosen by the server; unique for each execution
  std::string body;          // from the Call
};
using ServerOutput = std::variant<Execute>;

/// Reports the handler's result for one call. Executions can be slow and finish in any order.
struct Executed {
  std::uint64_t ticket = 0;  // from the Execute
  std::string result;        // arbitrary bytes, possibly empty
};
using ServerInput = std::variant<Executed>;

}  // namespace octet::rpc
