#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "runtime/operators.h"

/// The values of RESP2, as the Redis serialization protocol specification defines them:
///
///     +OK\r\n                      simple string        -ERR no such\r\n   error
///     :-7\r\n                      integer              $5\r\nhello\r\n    bulk string, any bytes
///     $-1\r\n                      null bulk string     *-1\r\n            null array
///     *2\r\n$3\r\nGET\r\n$1\r\nk\r\n   array; this one is the command GET k
namespace octet::sockets {

using operators::operator==, operators::operator<<;

/// One RESP value. `kind` determines which of the other fields is used; unused fields are empty or
/// 0.
struct RespValue {
  enum class Kind { simple, error, integer, bulk, null_bulk, array, null_array };

  Kind kind = Kind::null_bulk;
  std::string text;              // used by the kinds simple, error and bulk
  std::int64_t integer = 0;      // used by the kind integer
  std::vector<RespValue> items;  // used by the kind array

  /// Returns a status such as "OK", which is sent as one line and can't contain CR or LF.
  static RespValue make_simple(std::string text) { return {Kind::simple, std::move(text), 0, {}}; }
  /// Returns an error reply such as "ERR syntax error", which can't contain CR or LF.
  static RespValue make_error(std::string text) { return {Kind::error, std::move(text), 0, {}}; }
  /// Returns a signed integer, such as the reply to INCR.
  static RespValue make_integer(std::int64_t value) { return {Kind::integer, {}, value, {}}; }
  /// Returns a possibly empty string of arbitrary bytes.
  static RespValue make_bulk(std::string text) { return {Kind::bulk, std::move(text), 0, {}}; }
  /// The absence of a string, such as the reply to GET for a missing key.
  static RespValue make_null_bulk() { return {Kind::null_bulk, {}, 0, {}}; }
  /// Returns an array whose items can be of any kind, including arrays.
  static RespValue make_array(std::vector<RespValue> items) {
    return {Kind::array, {}, 0, std::move(items)};
  }
  /// The absence of an array, which is distinct from an empty array.
  static RespValue make_null_array() { return {Kind::null_array, {}, 0, {}}; }

  bool operator==(const RespValue&) const = default;
};

/// Limits on the values that a decoder accepts. Exceeding a limit is a protocol error, which the
/// decoder has to report as soon as it can tell and before allocating the memory (rule 1b.5).
struct RespLimits {
  std::size_t max_bulk = 8 << 20;     // bytes in one bulk string
  std::size_t max_items = 1 << 20;    // elements in one array
  std::size_t max_line = 64 << 10;    // bytes in one line: a simple string, an error, a number
  std::size_t max_depth = 8;          // nesting depth of arrays
  std::size_t max_value = 256 << 20;  // bytes of memory for one value and everything inside it
};

struct KvConfig {
  RespLimits limits = {};
};

}  // namespace octet::sockets
