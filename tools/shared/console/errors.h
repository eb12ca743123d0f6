#pragma once

#include <stdexcept>
#include <string>

#include "runtime/support/exit_status.h"

namespace octet::lab {

/// Invalid command line or input, which ./lab reports on stderr with exit_status::invalid_input.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// General failure, which ./lab reports on stderr with exit_status::failure.
class Failure : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The machine, rather than the solution or the input, has prevented a result, which ./lab reports
/// on stderr with exit_status::no_result.
class NoResult : public Failure {
 public:
  using Failure::Failure;
};

/// The solution doesn't compile. Unlike other failures, this is a verdict on the solution.
class DoesNotCompile : public Failure {
 public:
  using Failure::Failure;
};

}  // namespace octet::lab
