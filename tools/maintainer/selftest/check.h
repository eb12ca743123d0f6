#pragma once

#include <string>
#include <vector>

namespace octet::selftest {

/// The result of checking one property of the project.
struct Check {
  std::string what;     // "mutant 103_signed_length is noticed"
  std::string problem;  // failure message, or empty on success
  bool is_skipped = false;
  int tests = 1;  // how many tests it stands for

  bool holds() const { return problem.empty(); }
};

/// Returns a placeholder for checks that can't run on this machine.
inline Check skipped(const std::string& reason) {
  return {.what = reason, .problem = "", .is_skipped = true};
}

using Checks = std::vector<Check>;

}  // namespace octet::selftest
