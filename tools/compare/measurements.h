#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "runtime/sim/work.h"
#include "tools/project/project.h"

/// What two solutions of a stage do differently. `./lab compare` shows it.
namespace octet::compare {

/// What graded tests have cost a solution.
struct Cost {
  sim::Work work = {};     // of its nodes in the simulator
  double cpu_seconds = 0;  // with the tests themselves; 0 if nobody knows

  Cost& operator+=(const Cost& other) {
    work += other.work;
    cpu_seconds += other.cpu_seconds;
    return *this;
  }
};

struct PassedTest {
  std::string name;  // "Election.InitialElection"
  std::string part;  // "4a"
  Cost cost = {};
};

/// The measurements of a solution.
struct Measurements {
  std::vector<PassedTest> tests = {};             // in the stage's order
  std::size_t failed = 0;                         // number of other tests
  std::map<std::string, std::size_t> lines = {};  // of code, by part
};

/// The tests to run. All if both lists are empty.
struct Selection {
  std::vector<std::string> parts = {};
  std::vector<std::string> tests = {};
  std::uint64_t seed = 1;
};

/// Grades a solution with `program` and measures it. Throws lab::UsageError if there is no such
/// part or test.
Measurements measure(const std::filesystem::path& program, const lab::StageFolder& stage,
                     lab::SolutionKind kind, const Selection& selection);

/// Counts the lines of C++ in a folder, without empty lines and comments.
std::size_t lines_of_code(const std::filesystem::path& folder);

}  // namespace octet::compare
