#pragma once

#include <stdexcept>
#include <string>
#include <typeinfo>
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

/// Returns a thrown object if a handler for std::exception would catch it, and otherwise null.
const std::exception* as_exception(void* object, const std::type_info& type);

/// Whether an exception has a type that only the grader throws, such as that of a failed check.
bool is_graders_own(const std::type_info& type);

/// Describes the current exception, as in "uncaught exception std::out_of_range: vector::at".
std::string describe_current_exception();

/// Tells the report if the current exception comes from unwritten code or from a lack of memory.
void note_cause_of_current_exception();

}  // namespace octet::grading
