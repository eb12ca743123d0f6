#pragma once

#include <source_location>
#include <stdexcept>
#include <string>

#include "runtime/violation.h"

namespace octet {

/// Returns "file:line", as Violation::location has it.
std::string location_of(const std::source_location& site);

/// A mistake in a test rather than in the nodes that it tests, such as an id that no node has.
class SetupError : public std::logic_error {
 public:
  SetupError(const std::string& sentence, const std::source_location& site);
  explicit SetupError(const std::string& sentence);

  const Violation& violation() const { return violation_; }

 private:
  Violation violation_;
};

/// Fails the running test, if its framework has set this. A World or the result of a search calls
/// it when it is destroyed with a failure that the test has never looked at.
inline void (*report_overlooked_failure)(const Violation&) = nullptr;

}  // namespace octet
