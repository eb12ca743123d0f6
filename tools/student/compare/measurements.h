#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/sim/work.h"
#include "tools/shared/grading/grader_program.h"
#include "tools/shared/project/project.h"

/// Measures a stage's solutions for `./lab compare`.
namespace octet::compare {

struct PassedTest {
  std::string name;                     // "Election.InitialElection"
  std::string part;                     // "4a"
  sim::Work work = {};                  // messages, bytes and disk writes of the simulated nodes
  std::vector<std::string> steps = {};  // logged by the test
};

struct Measurements {
  std::vector<PassedTest> tests = {};    // in the stage's order
  std::vector<std::string> failed = {};  // names of the failed tests
};

/// Builds the selected parts of a solution for measurement, skipping any part that defines no
/// measure.
class Solution {
 public:
  Solution(const lab::Project& project, lab::StageFolder stage, const std::vector<lab::Part>& parts,
           lab::SolutionKind kind, bool on_reference = false);

  /// Runs the tests on which the measures are based.
  Measurements measure(std::uint64_t seed) const;

  /// Returns the grader's command, which requires at least one part to define a measure.
  const lab::Command& grader() const { return grader_.value().command(); }
  lab::SolutionKind kind() const { return kind_; }

 private:
  lab::StageFolder stage_;
  lab::SolutionKind kind_;
  lab::Command selection_;  // grader options that select the measured tests
  std::optional<lab::GraderProgram> grader_;
};

}  // namespace octet::compare
