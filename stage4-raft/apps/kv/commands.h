#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "runtime/resp/commands.h"
#include "stage4-raft/api/kv.h"

/// Translates between Redis commands and store operations. All replies are encoded in RESP, the
/// Redis wire protocol.
namespace octet::kv::demo {

/// Increments a value. Since the store has no such operation, the gateway implements it using a Get
/// followed by a Cas.
struct Add {
  std::string key;
  std::int64_t number = 0;
  bool operator==(const Add&) const = default;
};
using Action = std::variant<Operation, Add>;

/// Parses a nonempty command into either an action or an immediate reply, such as an error.
///
///     GET key                   returns the value, or nil if it is empty or was never written
///     SET key value             returns OK
///     APPEND key value          returns OK, since the store does not report the new length
///     CAS key expected value    returns 1 if the value was swapped, and 0 otherwise
///     INCR key                  returns the new value, as do the following
///     INCRBY key number
///     DECR key
///     DECRBY key number
///
/// Any other command is an error, unless resp::Server handles it first.
resp::Parsed<Action> parse_command(const resp::Request& command);

/// Parses an integer in the canonical form of std::to_string. We treat an empty value as 0 because
/// the store can't distinguish it from a missing key.
std::optional<std::int64_t> number_of(const std::string& value);

/// Formats the outcome of a call as a RESP reply.
std::string answer(const ClientOutput& end);

/// Like answer(), but names the client's size limit if that is why `operation` has failed.
std::string answer_for(const Operation& operation, const ClientOutput& end);

}  // namespace octet::kv::demo
