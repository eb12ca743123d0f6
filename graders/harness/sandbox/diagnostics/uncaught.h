#pragma once

#include <stdexcept>
#include <string>
#include <utility>

namespace octet::grading {

/// Exception from the worker, rethrown in the test process.
struct RemoteException : std::runtime_error {
  RemoteException(const std::string& what, std::string described)
      : std::runtime_error(what), description(std::move(described)) {}
  std::string description;  // result of describe_current_exception() in the worker
};

/// Like RemoteException, for types not derived from std::exception.
struct RemoteUnknownException {
  std::string description;
};

/// Describes the current exception, as in "uncaught exception std::out_of_range: vector::at".
std::string describe_current_exception();

/// Tells the report if the current exception comes from unwritten code or from a lack of memory.
void note_cause_of_current_exception();

}  // namespace octet::grading
