#include <fmt/format.h>

#include "runtime/read_file.h"
#include "tools/maintainer/selftest/graders/grader.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grader_program.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/plain.h"

namespace octet::selftest {
namespace {

GradedSolution grade_solution(const Request& request, const lab::StageFolder& stage,
                              lab::GraderRequest grader) {
  const lab::SolutionKind kind = grader.kind;
  grader.parts = lab::ids_of(stage.parts);
  grader.sanitizer = request.sanitizer;
  grader.sealed = request.sealed;
  std::erase_if(grader.parts, [&](const std::string& id) { return !request.has_part(id); });
  const lab::GraderProgram program(request.project, stage, grader);
  lab::Command arguments(program.command().begin() + 1, program.command().end());
  lab::add_each(arguments, "--part", grader.parts);

  GradedSolution graded{.kind = GradedSolution::Kind::reference, .name = lab::name_of(kind)};
  if (kind == lab::SolutionKind::starter) graded.kind = GradedSolution::Kind::starter;
  const int default_seeds = kind == lab::SolutionKind::reference && request.is_ordinary() ? 3 : 1;
  GraderOptions options{.first_seed = request.first_seed,
                        .jobs = 4,  // run several at once, since many tests mostly wait
                        .arguments = arguments};
  run_grader(program.command().front(), options, graded);

  // As with ./lab grade --seeds, only the first seed is followed by further ones.
  ++options.first_seed;
  options.seeds = (request.seeds > 0 ? request.seeds : default_seeds) - 1;
  options.arguments.emplace_back("--no-further-seeds");
  run_grader(program.command().front(), options, graded);
  return graded;
}

/// Checks that a seed produces the same runs in ordinary ("home") grading as in sealed grading.
/// Since these are separate processes, this also shows that the tests are deterministic.
void check_same_runs(Request request, const lab::StageFolder& stage, const GradedSolution& sealed,
                     Checks& checks) {
  request.sealed = false;
  request.seeds = 1;
  const GradedSolution home = grade_solution(request, stage, {lab::SolutionKind::reference});
  checks.push_back(check_scores(home));
  if (home.runs.empty() || sealed.runs.empty()) return;

  bool is_simulated = false;
  auto again = sealed.runs[0].tests.begin();
  for (const TestResult& test : home.runs[0].tests) {
    is_simulated |= test.fingerprint.find_first_not_of('0') != std::string::npos;
    checks.push_back({test.name + " has the same runs in ordinary and sealed grading",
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

void check_solution(const Request& request, const lab::StageFolder& stage, lab::SolutionKind kind,
                    Checks& checks) {
  const GradedSolution graded = grade_solution(request, stage, {kind});
  Check check = check_scores(graded);
  check.what += fmt::format(", stage {}", stage.number);
  fmt::print("  {}: {:.1f} s\n", check.what, graded.seconds);
  checks.push_back(check);
  const bool has_simulated_tests = stage.nodes || (stage.number == 8 && request.has_part("8k"));
  if (request.sealed && kind == lab::SolutionKind::reference && has_simulated_tests) {
    check_same_runs(request, stage, graded, checks);
  }
}

void check_plain_reference(const Request& request, lab::StageFolder stage, Checks& checks) {
  std::erase_if(stage.parts, [&](const lab::Part& part) {
    return !request.has_part(part.id) || !has_plain_reference(stage, part);
  });
  if (stage.parts.empty()) return;
  GradedSolution graded =
      grade_solution(request, stage, {.kind = lab::SolutionKind::reference, .prefers_plain = true});
  graded.name = "plain reference";
  checks.push_back(check_scores(graded));
}

/// Returns `current` with the lines of all unselected folders as they are in `file`. A digest lets
/// ./lab release hand out a starter, so recording one must not vouch for any other.
std::string selected_digests(const Request& request, const lab::StageFolder& stage,
                             const std::filesystem::path& file, const std::string& current) {
  const auto folder_of = [](const std::string& line) { return line.substr(line.find(' ') + 1); };
  const std::vector<std::string> recorded = lab::lines_of(try_read_file(file).value_or(""));

  std::string text;
  for (const std::string& line : lab::lines_of(current)) {
    const std::string folder = folder_of(line);
    const auto part = std::ranges::find(stage.parts, folder, &lab::Part::folder);

    // A folder such as my-tests/ belongs to no part, so selecting a stage or a part leaves it out
    // unless --only names it.
    const bool has_part = part != stage.parts.end()
                              ? request.has_part(part->id)
                              : request.parts.empty() || request.only == folder;

    if (has_part && request.has_name(folder)) {
      text += line + '\n';
    } else if (const auto old = std::ranges::find(recorded, folder, folder_of);
               old != recorded.end()) {
      text += *old + '\n';
    }
  }
  return text;
}

}  // namespace

Checks check_grades(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    if (request.has_name("starter") && request.sanitizer.empty()) {
      check_solution(request, stage, lab::SolutionKind::starter, checks);
    }
    if (request.has_name("reference")) {
      check_solution(request, stage, lab::SolutionKind::reference, checks);
    }
    if (request.has_name("plain") && !request.sealed) {
      check_plain_reference(request, stage, checks);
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
           request.update(file, selected_digests(request, stage, file, digests), "digests")});
    }
  }
  return checks;
}

}  // namespace octet::selftest
