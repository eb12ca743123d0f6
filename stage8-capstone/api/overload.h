#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "runtime/clock.h"
#include "runtime/operators.h"

/// Part 8j: admission control (Site Reliability Engineering, chapter 22; Maurer 2015). Numbers in
/// parentheses refer to the rules of lesson 8j.
///
/// AdmissionController, declared in starter/overload/, never reads a clock because the caller
/// passes in the current time.
namespace octet::service {

using operators::operator==, operators::operator<<;

struct AdmissionConfig {
  /// Number of requests that the server can process concurrently. If you start more, they will wait
  /// in a FIFO queue where they can no longer be canceled.
  std::size_t workers = 1;
};

/// Decisions for the server to carry out. Across all calls, each request must be either started or
/// rejected exactly once (8j.1).
struct Admissions {
  std::vector<std::uint64_t> start = {};   // hand these requests to the workers
  std::vector<std::uint64_t> reject = {};  // tell their clients that the server is overloaded
};

}  // namespace octet::service
