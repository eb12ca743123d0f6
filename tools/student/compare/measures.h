#pragma once

#include <string>
#include <vector>

#include "runtime/sim/work.h"
#include "tools/shared/grading/grades.h"
#include "tools/shared/lessons/runs.h"
#include "tools/shared/project/project.h"

/// A measure is the cost of a solution in one graded test, where lower is better. Measures don't
/// affect points and, since they come from the simulator, are the same on every machine.
namespace octet::compare {

using lab::Counted;
using lab::Measure;

/// File in each stage's folder that has the measurements of our solution in a students' tree.
inline constexpr auto released_file = "measured.json";

/// Computes a measure from a test's simulated `work` and logged `steps`, returning infinity if a
/// required value was not logged.
double value_of(const Measure& measure, const sim::Work& work,
                const std::vector<std::string>& steps = {});

/// Reads the measures of all parts, throwing lab::Failure if a measures.yaml is malformed.
std::vector<Measure> read_measures(const lab::StageFolder& stage);

struct Value {
  std::string name;  // prefixed with the part, as in "3e messages for each request"
  double number = 0;
};

/// Returns the leaderboard values for the parts that pass all of their tests.
std::vector<Value> leaderboard_values(const std::vector<Measure>& measures,
                                      const lab::Grade& grade);

/// Formats larger numbers with fewer decimals, as in "7.25", "72.5" and "7250".
std::string number_text(double number);

}  // namespace octet::compare
