#include "tools/student/compare/measurements.h"

#include <algorithm>

#include "runtime/contains.h"
#include "tools/shared/project/grader_run.h"
#include "tools/shared/project/plain.h"
#include "tools/shared/source/tokens.h"
#include "tools/shared/system/tree_files.h"
#include "tools/student/compare/measures.h"

namespace octet::compare {

namespace fs = std::filesystem;

namespace {

/// Counts the lines on which a token begins.
std::size_t lines_in(const std::string& code) {
  std::size_t count = 0;
  const char* line_end = code.data();
  for (const source::Token& token : source::tokens_of(code)) {
    if (token.text.data() < line_end) continue;
    ++count;
    line_end = std::find(token.text.data(), code.data() + code.size(), '\n');
  }
  return count;
}

}  // namespace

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
      if (contains(part.suites, suite)) selection_.push_back("--test=" + each.test);
    }
    if (selection_.size() > before) request.parts.push_back(part.id);
  }

  if (!request.parts.empty()) grader_.emplace(project, stage_, request);
}

Measurements Solution::measure(std::uint64_t seed) const {
  Measurements found;
  for (const lab::Part& part : stage_.parts) {
    const bool is_ours = kind_ == lab::SolutionKind::reference;
    const fs::path code = is_ours ? reference_for(stage_, part) : stage_.folder / name_of(kind_);
    found.lines[part.id] = lines_of_code(code / part.folder);
  }

  if (!grader_) return found;
  lab::Command command = grader_->command();
  lab::add_words(command, {"--seed", std::to_string(seed)});
  lab::add_words(command, selection_);
  const lab::Grade grade = lab::run_grader(command).grade();
  for (const lab::TestResult& test : grade.tests) {
    if (test.passed) found.tests.push_back({test.name, test.part, test.work, test.steps});
  }

  found.failed = grade.failed_tests();
  return found;
}

std::size_t lines_of_code(const fs::path& folder) {
  if (!fs::is_directory(folder)) return 0;  // a part that only extends another has no folder
  std::size_t count = 0;
  for (const fs::path& file : lab::tree_files(folder, {".h", ".cc"}))
    count += lines_in(read_file(file));
  return count;
}

}  // namespace octet::compare
