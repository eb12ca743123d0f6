#pragma once

#include <stdexcept>
#include <string>
#include <utility>

namespace octet::grading {

/// An exception of the process that runs the solution, thrown again in the test process.
struct RemoteException : std::runtime_error {
  RemoteException(const std::string& what, std::string described)
      : std::runtime_error(what), description(std::move(described)) {}
  std::string description;  // what describe_current_exception() said there
};

/// The same for something that is no std::exception.
struct RemoteUnknownException {
  std::string description;
};

/// The description of a std::bad_alloc begins with this.
inline constexpr const char* out_of_memory = "out of memory";

/// Describes the current exception for people: "uncaught exception std::out_of_range: vector::at".
std::string describe_current_exception();

}  // namespace octet::grading
