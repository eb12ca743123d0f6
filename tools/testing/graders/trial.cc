#include "tools/testing/graders/trial.h"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>

#include "tools/project/parallel.h"
#include "tools/project/terminal.h"
#include "tools/testing/graders/grader.h"

namespace octet::selftest {
namespace {

void grade_one(const Request& request, const std::filesystem::path& program, Trial& trial) {
  GraderOptions options{.first_seed = request.first_seed,
                        .seeds = std::max(1, request.seeds),
                        .randomised = trial.variant.is_alternative,
                        .jobs = 4,
                        .draft = true,  // a new stage may have variants before all tests
                        .verdict_only = trial.graded.kind == Graded::Kind::mutant,
                        .tests = trial.tests,
                        .variant = trial.variant.number()};
  if (!trial.one_failure_is_enough) return run_grader(program, options, trial.graded);
  for (const std::string& test : trial.tests) {
    options.tests = {test};
    trial.graded.runs.clear();
    run_grader(program, options, trial.graded);
    if (!trial.graded.always_fail().empty()) return;
  }
}

}  // namespace

/// More variants and tests at a time than there are cores: a good part of a test is waiting.
void grade(const Request& request, const std::filesystem::path& program,
           std::vector<Trial>& trials) {
  lab::Progress progress(fmt::format("grading {} variants", trials.size()));
  std::mutex reporting;
  int done = 0;
  const auto grade_next = [&](std::size_t i) {
    if (trials[i].graded.broken.empty()) grade_one(request, program, trials[i]);
    const std::lock_guard lock(reporting);
    progress.at(++done, static_cast<int>(trials.size()));
  };
  lab::on_all_cores(trials.size(), grade_next, 3);
}

}  // namespace octet::selftest
