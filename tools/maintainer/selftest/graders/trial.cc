#include "tools/maintainer/selftest/graders/trial.h"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>

#include "tools/maintainer/selftest/graders/grader.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/console/terminal.h"
#include "tools/shared/process/parallel.h"

namespace octet::selftest {
namespace {

void grade_one(const Request& request, const std::filesystem::path& program, Trial& trial) {
  GraderOptions options{.first_seed = request.first_seed,
                        .seeds = std::max(1, request.seeds),
                        .randomized = trial.graded.kind != GradedSolution::Kind::mutant,
                        .jobs = 4,
                        .verdict_only = trial.graded.kind == GradedSolution::Kind::mutant,
                        .has_further_seeds = !trial.is_brief,
                        .tests = trial.tests,
                        .variant = trial.variant.number()};

  if (!trial.fail_fast) {
    run_grader(program, options, trial.graded);
    if (trial.is_brief && !trial.variant.is_alternative && !check_scores(trial.graded).holds()) {
      trial.graded.runs.clear();
      options.has_further_seeds = true;
      run_grader(program, options, trial.graded);
    }
    return;
  }

  for (const std::string& test : trial.tests) {
    options.tests = {test};
    trial.graded.runs.clear();
    run_grader(program, options, trial.graded);
    if (!trial.graded.always_fail().empty()) return;
  }
}

}  // namespace

std::vector<Trial> catalog_trials(const lab::StageFolder& stage) try {
  using Kind = GradedSolution::Kind;
  std::vector<Trial> trials;
  for (variants::Variant& variant : variants::read_catalogs(stage.grader())) {
    GradedSolution graded{.kind = variant.is_alternative ? Kind::alternative : Kind::mutant,
                          .name = variant.name,
                          .must_fail = variant.must_fail,
                          .rules = variant.rules(),
                          .is_capped = variant.is_capped};
    const auto part = std::ranges::find(stage.parts, variant.part, &lab::Part::folder);
    if (part != stage.parts.end()) graded.part = part->id;
    trials.push_back({std::move(variant), std::move(graded)});
  }
  return trials;
} catch (const std::runtime_error& problem) {
  throw lab::Failure(fmt::format("{}/{}", stage.folder.filename().string(), problem.what()));
}

std::filesystem::path build_variants_grader(const Request& request, const lab::StageFolder& stage) {
  return lab::build_stage_program(request.project, stage, lab::SolutionKind::reference,
                                  fmt::format("grade_{}_variants", stage.number));
}

bool is_selected(const Request& request, const Trial& trial) {
  return request.has_part(trial.graded.part) && request.has_name(trial.graded.name);
}

/// We oversubscribe the cores because tests spend much of their time waiting.
void grade(const Request& request, const std::filesystem::path& program, std::vector<Trial>& trials,
           const std::function<void(const Trial&)>& on_graded) {
  lab::Progress progress(fmt::format("grading {} variants", trials.size()));
  std::mutex reporting;
  int done = 0;

  const auto grade_next = [&](std::size_t i) {
    if (trials[i].graded.error.empty()) grade_one(request, program, trials[i]);
    const std::lock_guard lock(reporting);
    if (on_graded) {
      progress.clear();
      on_graded(trials[i]);
    }
    progress.at(++done, static_cast<int>(trials.size()));
  };
  lab::parallel_for(trials.size(), grade_next, /*per_core=*/3);
}

}  // namespace octet::selftest
