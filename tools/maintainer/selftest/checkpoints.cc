// Tests the steps of each lesson against our solution as it stands after them
// (docs/maintain/checkpoints.md).
#include "graders/catalog/checkpoints.h"

#include <fmt/ranges.h>

#include "graders/catalog/mutant_schemata.h"
#include "runtime/terminal/screen.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/lessons/steps.h"
#include "tools/student/drill/working_folder.h"
#include "tools/student/hints/hint.h"

#include <algorithm>

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;
using lab::TestResult;
using Tests = std::vector<std::string>;

constexpr Screen small_screen = {80, 24};

/// A checkpoint, possibly with a mistake planted in it, and the verdicts that we expect.
struct Attempt {
  std::string name;  // "step3", or "step3/always_truncates"
  variants::Sources sources;
  Tests must_pass = {};
  int failing_step = 0;  // 0 if no step has to fail
  Tests must_fail = {};  // the tests of that step, at least one of which has to fail
  bool is_mistake = false;
  int number = 0;  // selects this attempt in the program
};

/// Returns the versions of a mutant: the one for the plain reference, if any, and the original.
std::vector<variants::Variant> versions_of(const std::string& name, const lab::StageFolder& stage) {
  std::vector<variants::Variant> versions;
  for (const lab::Part& part : stage.parts) {
    for (const char* const catalog : {"plain.md", "mutants.md"}) {
      for (variants::Variant& each :
           variants::read_catalog(stage.grader() / part.folder / catalog)) {
        each.part = part.folder;
        if (each.name == name) versions.push_back(each);
      }
    }
  }
  return versions;
}

/// Plants the first of a mistake's versions that matches the checkpoint.
Attempt with_mistake(const variants::Checkpoint& checkpoint, const lab::Step& step,
                     const std::string& name, const std::vector<variants::Variant>& versions) {
  Attempt attempt{.name = fmt::format("step{}/{}", checkpoint.step, name),
                  .sources = {},
                  .failing_step = checkpoint.step,
                  .must_fail = step.tests,
                  .is_mistake = true};

  std::string problem = "this stage has no such mutant";
  for (const variants::Variant& version : versions) {
    try {
      attempt.sources = with_variant(version, checkpoint.sources);
    } catch (const std::runtime_error& mismatch) {
      problem = mismatch.what();
      continue;
    }

    // We stop at the first failure, so it pays to begin with the likeliest tests.
    std::ranges::stable_partition(attempt.must_fail, [&](const std::string& test) {
      return std::ranges::contains(versions.back().must_fail, test);
    });
    return attempt;
  }
  throw std::runtime_error(fmt::format("{}: {}", attempt.name, problem));
}

std::vector<Attempt> attempts_of(const lab::StageFolder& stage, const lab::Part& part,
                                 const variants::Sources& finished) {
  const std::vector<lab::Step> steps = lab::steps_of(stage, part);
  const auto checkpoints = variants::read_checkpoints(stage.grader() / part.folder, finished);
  if (checkpoints.back().step != std::ssize(steps)) {
    throw std::runtime_error(fmt::format("the lesson has {} steps, but the last checkpoint is {}",
                                         steps.size(), checkpoints.back().step));
  }

  std::vector<Attempt> attempts;
  for (const variants::Checkpoint& checkpoint : checkpoints) {
    Attempt attempt{.name = fmt::format("step{}", checkpoint.step), .sources = checkpoint.sources};
    // The suite `grades` has already tested the finished solution.
    if (checkpoint.step > 0 && checkpoint.sources != finished) {
      attempt.must_pass = lab::tests_through(stage, part, checkpoint.step);
    }
    if (checkpoint.step < std::ssize(steps)) {
      attempt.failing_step = checkpoint.step + 1;
      attempt.must_fail = steps[checkpoint.step].tests;
    }
    attempts.push_back(attempt);

    for (const std::string& name : checkpoint.catches) {
      attempts.push_back(
          with_mistake(checkpoint, steps[checkpoint.step - 1], name, versions_of(name, stage)));
    }
    for (const variants::Variant& own : checkpoint.mistakes) {
      attempts.push_back(with_mistake(checkpoint, steps[checkpoint.step - 1], own.name, {own}));
    }
  }

  for (std::size_t i = 0; i < attempts.size(); ++i) attempts[i].number = static_cast<int>(i) + 1;
  return attempts;
}

/// Merges all attempts into one solution, in which OCTET_VARIANT selects among them.
variants::Sources merged(variants::Sources finished, const std::vector<Attempt>& attempts) {
  for (auto& [file, text] : finished) {
    std::map<int, std::string> versions;
    for (const Attempt& attempt : attempts) {
      if (attempt.sources.at(file) != text) versions[attempt.number] = attempt.sources.at(file);
    }
    if (!versions.empty()) text = variants::make_schema_of_unfinished(text, versions);
  }
  return finished;
}

/// Where the code and the traces of a part's attempts are saved for their author to read.
fs::path folder_of(const Request& request, const lab::Part& part) {
  return lab::build_folder(request.project, "dev") / "checkpoints" / part.id;
}

/// The program that contains all attempts at one part.
class AttemptGrader {
 public:
  AttemptGrader(const Request& request, const lab::StageFolder& stage, const lab::Part& part,
                const variants::Sources& sources)
      : request_(request),
        stage_(stage),
        part_(part),
        grader_(drill::build_variants(request.project, stage, sources, part.id)) {}

  /// Returns the first failure among the tests that the attempt must pass, or "".
  std::string check_passes(const Attempt& attempt) const {
    const lab::Grade grade = run(attempt, attempt.must_pass, seeds(request_.first_seed, count()));
    const auto failed = std::ranges::find(grade.tests, false, &TestResult::passed);
    if (failed == grade.tests.end()) return "";
    return fmt::format("it fails {}\n{}", fmt::join(grade.failed_tests(), ", "), failed->output);
  }

  /// Returns a problem unless the attempt fails its step with every seed.
  std::string check_fails(const Attempt& attempt) const {
    for (int i = 0; i < count(); ++i) {
      const std::uint64_t seed = request_.first_seed + i;
      const auto fails = [&](const std::string& test) {
        const TestResult result = run(attempt, {test}, seeds(seed, 1)).tests.at(0);
        return attempt.is_mistake ? result.shows_mistake() : !result.passed;
      };
      if (std::ranges::none_of(attempt.must_fail, fails)) {
        return fmt::format("with seed {}, no test of that step notices anything", seed);
      }
    }
    return "";
  }

  /// Prints the report and the first hint that a student would get, and saves the traces.
  std::string show(const Attempt& attempt) const {
    const fs::path traces = folder_of(request_, part_) / attempt.name / "traces";
    fs::create_directories(traces);
    const Tests tests = lab::steps_of(stage_, part_).at(attempt.failing_step - 1).tests;

    lab::Command command = {"env", fmt::format("COLUMNS={}", small_screen.columns),
                            fmt::format("LINES={}", small_screen.rows)};
    lab::add_words(command, command_for(attempt, tests));
    lab::add_words(command, seeds(request_.first_seed, 1));
    lab::add_words(command, {"--begun", "--traces", fs::proximate(traces),
                             fmt::format("--step-tests={}", fmt::join(tests, ","))});
    const lab::GraderRun ran = lab::run_grader(command);

    const std::vector<std::string> hints = hints::hints_for(ran.grade(), stage_.folder, part_.id);
    const std::string hint = hints.empty() ? "" : lab::Page(hints.front()).unwrapped();
    fmt::print("\n======== {} {}, graded with step {}\n{}\n$ ./lab hint\n{}", part_.id,
               attempt.name, attempt.failing_step, ran.output,
               wrap_text(hint, small_screen.columns));
    return ran.grade().failed_tests().empty() ? "no test of that step notices anything" : "";
  }

 private:
  int count() const { return std::max(1, request_.seeds); }

  static lab::Command seeds(std::uint64_t first, int count) {
    return {"--seed", std::to_string(first), "--seeds", std::to_string(count)};
  }

  lab::Command command_for(const Attempt& attempt, const Tests& tests) const {
    lab::Command command = {"env", fmt::format("OCTET_VARIANT={}", attempt.number)};
    lab::add_words(command, grader_.command());
    lab::add_each(command, "--test", tests);
    return command;
  }

  lab::Grade run(const Attempt& attempt, const Tests& tests, const lab::Command& options) const {
    lab::Command command = command_for(attempt, tests);
    lab::add_words(command, options);
    command.emplace_back("--verdict-only");
    return lab::run_grader(command).grade();
  }

  const Request& request_;
  const lab::StageFolder& stage_;
  const lab::Part& part_;
  lab::GraderProgram grader_;
};

/// Saves the code of each checkpoint, and lists the numbers by which a compiler's errors refer to
/// the attempts.
void save_code(const fs::path& folder, const std::vector<Attempt>& attempts) {
  fs::remove_all(folder);
  std::string numbers;
  for (const Attempt& attempt : attempts) {
    numbers += fmt::format("variant-{} is {}\n", attempt.number, attempt.name);
    if (!attempt.is_mistake) drill::write_sources(attempt.sources, folder / attempt.name);
  }
  lab::write_file(folder / "variants.txt", numbers);
}

Checks check_part(const Request& request, const lab::StageFolder& stage, const lab::Part& part) {
  const variants::Sources finished = drill::finished_sources(stage, part);
  const std::vector<Attempt> attempts = attempts_of(stage, part, finished);
  save_code(folder_of(request, part), attempts);
  const AttemptGrader grader(request, stage, part, merged(finished, attempts));

  Checks shown;
  std::vector<Job> jobs;
  for (const Attempt& attempt : attempts) {
    if (!request.has_name(attempt.name)) continue;
    const std::string name = part.id + ' ' + attempt.name;
    const std::string fails = fmt::format("{} fails step {}", name, attempt.failing_step);

    if (request.show) {
      if (attempt.failing_step > 0) shown.push_back({fails, grader.show(attempt)});
      continue;
    }
    if (!attempt.must_pass.empty()) {
      jobs.emplace_back(name + " passes the steps so far",
                        [&] { return grader.check_passes(attempt); });
    }
    if (attempt.failing_step > 0) {
      jobs.emplace_back(fails, [&] { return grader.check_fails(attempt); });
    }
  }
  return request.show ? shown : run_in_parallel(jobs);
}

}  // namespace

Checks check_checkpoints(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    for (const lab::Part& part : stage.parts) {
      if (!request.has_part(part.id) || !part.on_main_path) continue;
      if (!exists(stage.grader() / part.folder / variants::checkpoints_file)) {
        checks.push_back(
            {fmt::format("part {} has checkpoints", part.id),
             "every part of the main path needs them; see docs/maintain/checkpoints.md"});
        continue;
      }

      try {
        std::ranges::move(check_part(request, stage, part), std::back_inserter(checks));
      } catch (const std::runtime_error& problem) {
        checks.push_back(
            {fmt::format("the checkpoints of {} can be built", part.id), problem.what()});
      }
    }
  }
  return checks;
}

}  // namespace octet::selftest
