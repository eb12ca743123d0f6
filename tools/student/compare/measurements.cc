#include "tools/student/compare/measurements.h"

#include "tools/shared/grading/grader_run.h"
#include "tools/student/compare/measures.h"

#include <algorithm>

namespace octet::compare {

Solution::Solution(const lab::Project& project, lab::StageFolder stage,
                   const std::vector<lab::Part>& parts, lab::SolutionKind kind, bool on_reference)
    : stage_(std::move(stage)), kind_(kind) {
  const std::vector<Measure> measures = read_measures(stage_);
  lab::GraderRequest request{.kind = kind, .on_reference = on_reference};
  request.prefers_plain = kind == lab::SolutionKind::reference;

  for (const lab::Part& part : parts) {
    const std::size_t before = selection_.size();
    for (const Measure& each : measures) {
      const std::string suite = each.test.substr(0, each.test.find('.'));
      if (std::ranges::contains(part.suites, suite)) selection_.push_back("--test=" + each.test);
    }
    if (selection_.size() > before) request.parts.push_back(part.id);
  }

  if (!request.parts.empty()) grader_.emplace(project, stage_, request);
}

Measurements Solution::measure(std::uint64_t seed) const {
  if (!grader_) return {};

  lab::Command command = grader_->command();
  lab::add_words(command, {"--seed", std::to_string(seed)});
  lab::add_words(command, selection_);
  const lab::Grade grade = lab::run_grader(command).grade();

  Measurements found;
  for (const lab::TestResult& test : grade.tests) {
    if (test.passed) found.tests.push_back({test.name, test.part, test.work, test.steps});
  }

  found.failed = grade.failed_tests();
  return found;
}

}  // namespace octet::compare
