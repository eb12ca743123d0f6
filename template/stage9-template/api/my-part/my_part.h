#pragma once

#include <string>
#include <variant>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Provides reliable delivery over a network that loses and duplicates messages, assuming that
/// nodes don't crash.
namespace octet::my_part {

using operators::operator==, operators::operator<<;

struct Config {
  Duration retry_interval{};  // longer than a round trip
  bool operator==(const Config&) const = default;
};

/// Request from the application to deliver `text` to node `to`.
struct Send {
  NodeId to;
  std::string text;
  bool operator==(const Send&) const = default;
};

/// Passes a message received from node `from` to the application.
struct Delivered {
  NodeId from;
  std::string text;
  bool operator==(const Delivered&) const = default;
};

using Input = std::variant<Send>;
using Output = std::variant<Delivered>;

}  // namespace octet::my_part
