#pragma once

#include <cstdint>

namespace octet::grading {

/// How a test has failed, which decides along with the rule that it cites whether the part's score
/// is capped (results/results.h).
enum class FailureKind : std::uint8_t {
  wrong_result,  // a check has failed, and only its rule tells whether this did any harm
  missed_limit,  // something didn't happen in time, or the solution ran out of a resource
  crash,         // the solution died, threw an exception or reached unwritten code
};

}  // namespace octet::grading
