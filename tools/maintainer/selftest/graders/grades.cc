#include <fmt/format.h>

#include <ranges>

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

std::vector<std::string> selected_parts(const Request& request, const lab::StageFolder& stage) {
  std::vector<std::string> ids = lab::ids_of(stage.parts);
  std::erase_if(ids, [&](const std::string& id) { return !request.has_part(id); });
  return ids;
}

/// Runs the grader `command` on the selected parts.
void grade_parts(const Request& request, const lab::StageFolder& stage, const lab::Command& command,
                 GradedSolution& graded) {
  GraderOptions options{.first_seed = request.first_seed,
                        .jobs = 4,  // run several at once, since many tests mostly wait
                        .has_further_seeds = request.is_ordinary(),
                        .arguments = {command.begin() + 1, command.end()}};
  lab::add_each(options.arguments, "--part", selected_parts(request, stage));
  run_grader(command.front(), options, graded);

  // As with ./lab grade --seeds, only the first seed is followed by further ones.
  const int default_seeds = graded.name == "reference" && request.is_ordinary() ? 3 : 1;
  ++options.first_seed;
  options.seeds = (request.seeds > 0 ? request.seeds : default_seeds) - 1;
  options.has_further_seeds = false;
  run_grader(command.front(), options, graded);
}

GradedSolution grade_solution(const Request& request, const lab::StageFolder& stage,
                              lab::GraderRequest grader) {
  grader.parts = selected_parts(request, stage);
  grader.sanitizer = request.sanitizer;
  grader.sealed = request.sealed;
  const lab::GraderProgram program(request.project, stage, grader);

  GradedSolution graded{.kind = GradedSolution::Kind::reference, .name = lab::name_of(grader.kind)};
  if (grader.kind == lab::SolutionKind::starter) graded.kind = GradedSolution::Kind::starter;
  grade_parts(request, stage, program.command(), graded);
  return graded;
}

/// Builds a part's reference with plain CMake, which doesn't hold up the builds of other tasks.
GradedSolution grade_with_gcc(const Request& request, const lab::StageFolder& stage) {
  const std::string target = fmt::format(
      "{}.{}", lab::grader_target(stage, lab::SolutionKind::reference), request.parts.front());
  const std::filesystem::path root = request.project.root();
  const std::filesystem::path build = lab::build_folder(request.project, "gcc");
  {
    const lab::FileLock lock(request.project, "test-gcc", "building with GCC");
    if (!exists(build / "build.ninja")) lab::must_run({"cmake", "-S", root, "--preset", "gcc"});
    lab::must_run({"cmake", "--build", build, "--target", target});
  }

  GradedSolution graded{.kind = GradedSolution::Kind::reference, .name = "reference"};
  grade_parts(request, stage, {build / stage.folder.filename() / target}, graded);
  return graded;
}

void add_verdict(const lab::StageFolder& stage, const GradedSolution& graded, Checks& checks) {
  Check check = check_scores(graded);
  check.what += fmt::format(", stage {}", stage.number);
  if (!graded.runs.empty()) check.tests = static_cast<int>(graded.runs.front().tests.size());
  fmt::print("  {}: {:.1f} s\n", check.what, graded.seconds);
  checks.push_back(check);
}

/// Checks that the first seed has produced the same runs as it does in ordinary grading. Since
/// these are separate processes, this also shows that the tests are deterministic.
void check_same_runs(const Request& request, const lab::StageFolder& stage,
                     const GradedSolution& other, Checks& checks) {
  const bool has_simulated_tests = stage.nodes || (stage.number == 8 && request.has_part("8k"));
  if (!has_simulated_tests || other.runs.empty()) return;

  const std::vector<std::string> parts = selected_parts(request, stage);
  const lab::GraderProgram program(request.project, stage,
                                   {.kind = lab::SolutionKind::reference, .parts = parts});
  Request once = request;
  once.seeds = 1;
  GradedSolution ordinary{.kind = GradedSolution::Kind::reference, .name = "reference"};
  grade_parts(once, stage, program.command(), ordinary);
  checks.push_back(check_scores(ordinary));
  if (ordinary.runs.empty()) return;

  bool is_simulated = false;
  for (const auto& [test, again] : std::views::zip(ordinary.runs[0].tests, other.runs[0].tests)) {
    is_simulated |= test.fingerprint.find_first_not_of('0') != std::string::npos;
    if (test.fingerprint == again.fingerprint) continue;
    checks.push_back({test.name + " has the same runs as in ordinary grading",
                      "its runs differ; write both with --traces FOLDER --keep-passing and look at "
                      "them with ./lab view --compare"});
  }

  for (const auto& [part, runs] : request.runs_of(stage)) {
    if (runs.tour && !is_simulated)
      checks.push_back({part.id + " is graded in the simulator", "its grader reported no runs"});
  }
}

void check_full_reference(const Request& request, const lab::StageFolder& stage, Checks& checks) {
  const GradedSolution graded = grade_solution(request, stage, {lab::SolutionKind::reference});
  add_verdict(stage, graded, checks);
  if (request.sealed) check_same_runs(request, stage, graded, checks);
}

void check_with_gcc(Request request, const lab::StageFolder& stage, Checks& checks) {
  for (const std::string& id : selected_parts(request, stage)) {
    request.parts = {id};
    const GradedSolution graded = grade_with_gcc(request, stage);
    add_verdict(stage, graded, checks);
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
  add_verdict(stage, graded, checks);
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
    if (request.gcc) {
      check_with_gcc(request, stage, checks);
      continue;
    }

    if (request.has_name("starter") && request.sanitizer.empty()) {
      add_verdict(stage, grade_solution(request, stage, {lab::SolutionKind::starter}), checks);
    }
    if (request.has_name("reference")) check_full_reference(request, stage, checks);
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
