#pragma once

#include <string>

#include "runtime/operators.h"

/// Part 8i: measuring the latency of requests and tracing their path. Numbers in parentheses refer
/// to the rules of lesson 8i.
namespace octet::service {

using operators::operator==, operators::operator<<;

/// One attempt to serve a request, as part of a trace (Sigelman et al. 2010). All ids are nonzero
/// and written in lowercase hexadecimal.
struct Span {
  std::string trace_id;        // 32 digits, equal for all spans of a client's request
  std::string span_id;         // 16 digits
  std::string parent_id = {};  // the span that caused this one; empty for the first one
  bool is_sampled = true;      // whether the span is recorded
  bool operator==(const Span&) const = default;
};

}  // namespace octet::service
