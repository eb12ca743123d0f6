#include <fmt/format.h>

#include "tools/maintainer/selftest/graders/grader.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/project/build.h"
#include "tools/shared/project/grader_program.h"
#include "tools/shared/project/grader_run.h"
#include "tools/shared/project/parts.h"

namespace octet::selftest {
namespace {

GradedSolution grade_solution(const Request& request, const lab::StageFolder& stage,
                              lab::SolutionKind kind) {
  lab::GraderRequest grader{.kind = kind,
                            .parts = lab::ids_of(stage.parts),
                            .sanitizer = request.sanitizer,
                            .sealed = request.sealed};
  std::erase_if(grader.parts, [&](const std::string& id) { return !request.has_part(id); });
  const lab::GraderProgram program(request.project, stage, grader);
  lab::Command arguments(program.command().begin() + 1, program.command().end());
  lab::add_each(arguments, "--part", grader.parts);

  GradedSolution graded{.kind = GradedSolution::Kind::reference, .name = lab::name_of(kind)};
  if (kind == lab::SolutionKind::starter) graded.kind = GradedSolution::Kind::starter;
  const int default_seeds = kind == lab::SolutionKind::reference && request.is_plain() ? 3 : 1;
  run_grader(program.command().front(),
             {.first_seed = request.first_seed,
              .seeds = request.seeds > 0 ? request.seeds : default_seeds,
              .jobs = 4,  // many tests wait most of the time
              .arguments = arguments},
             graded);
  return graded;
}

Check check_solution(const Request& request, const lab::StageFolder& stage,
                     lab::SolutionKind kind) {
  const GradedSolution graded = grade_solution(request, stage, kind);
  Check check = check_scores(graded);
  check.what += fmt::format(", stage {}", stage.number);
  fmt::print("  {}: {:.1f} s\n", check.what, graded.seconds);
  return check;
}

}  // namespace

Checks check_grades(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    if (request.has_name("starter") && request.sanitizer.empty()) {
      checks.push_back(check_solution(request, stage, lab::SolutionKind::starter));
    }
    if (request.has_name("reference")) {
      checks.push_back(check_solution(request, stage, lab::SolutionKind::reference));
    }
  }
  return checks;
}

Checks check_digests(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    for (const auto& [file, digests] : lab::starter_digests(stage)) {
      checks.push_back(
          {file.lexically_relative(request.project.root()).string() + " matches the starter",
           request.update(file, digests, "digests")});
    }
  }
  return checks;
}

Checks check_repeats(const Request& request) {
  Request once = request;
  once.seeds = 1;
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    const GradedSolution first = grade_solution(once, stage, lab::SolutionKind::reference);
    const GradedSolution second = grade_solution(once, stage, lab::SolutionKind::reference);
    checks.insert(checks.end(), {check_scores(first), check_scores(second)});
    if (first.runs.empty() || second.runs.empty()) continue;
    bool is_simulated = false;
    auto again = second.runs[0].tests.begin();
    for (const TestResult& test : first.runs[0].tests) {
      is_simulated |= test.fingerprint.find_first_not_of('0') != std::string::npos;
      checks.push_back({test.name + " has the same runs in two processes",
                        test.fingerprint == (again++)->fingerprint
                            ? ""
                            : "its runs differ; write both with --traces FOLDER --keep-passing "
                              "and look at them with ./lab view --compare"});
    }
    for (const auto& [part, runs] : request.runs_of(stage)) {
      if (runs.tour && !is_simulated)
        checks.push_back({part.id + " is graded in the simulator", "its grader reported no runs"});
    }
  }
  return checks;
}

}  // namespace octet::selftest
