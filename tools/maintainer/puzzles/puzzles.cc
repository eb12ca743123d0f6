#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/subprocess.h"
#include "viewer/recording.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

constexpr double max_random_wins = 0.2;
constexpr std::size_t max_puzzle_bytes = 60'000;

std::string record_table(lab::Command command, int variant, bool must_win) {
  const TemporaryFolder folder;
  const fs::path table = folder.path() / "table";
  command.insert(command.begin(), {"env", fmt::format("OCTET_VARIANT={}", variant)});
  command.push_back(table);
  if (!must_win) command.emplace_back("correct");

  const lab::Captured result = lab::capture(command);
  if (result.status != 0)
    throw lab::Failure((must_win ? "" : "with the reference: ") + result.output);
  return read_file(table);
}

std::string record_puzzle(const lab::Command& command, const std::string& name,
                          const lab::Puzzle& puzzle) {
  std::vector<std::string> tables = {record_table(command, puzzle.mutant, /*must_win=*/true)};
  if (puzzle.compare) tables.push_back(record_table(command, /*variant=*/0, /*must_win=*/false));
  const std::string script = view::script_of_game(tables);

  const auto table = nlohmann::json::parse(tables.front());
  const double wins = table["wins"];
  fmt::print("  {}: {} kB, {:.1f} % of random games win, the shortest solution: {}\n", name,
             script.size() / 1000, 100 * wins,
             fmt::join(table["solution"].get<std::vector<std::string>>(), " "));

  if (wins > max_random_wins)
    throw lab::Failure("the puzzle is too easy: a random player wins more than one time in five");
  if (script.size() > max_puzzle_bytes)
    throw lab::Failure("the puzzle is too large; allow fewer moves");
  return script;
}

std::string problem_of_models(const fs::path& recorder, const std::string& part) {
  const lab::Captured result = lab::capture({recorder, part});
  return result.status == 0 ? "" : fmt::format("status {}: {}", result.status, result.output);
}

/// Checks that ./lab play opens each counterexample of the part's mutants at the same violation.
void add_counterexamples(const fs::path& recorder, const lab::StageFolder& stage,
                         const std::string& part, std::vector<Job>& jobs) {
  for (const Trial& mutant : catalog_trials(stage)) {
    for (const std::string& test : mutant.graded.must_fail) {
      if (mutant.graded.part != part || !test.contains(".ModelCheck")) continue;

      const std::string variant = fmt::format("OCTET_VARIANT={}", mutant.variant.number());
      jobs.emplace_back(fmt::format("{} can be played for {}", test, mutant.variant.name), [=] {
        const lab::Captured result = lab::capture({"env", variant, recorder, part, test});
        return result.status == 0 ? "" : fmt::format("status {}: {}", result.status, result.output);
      });
    }
  }
}

}  // namespace

Checks check_puzzles(const Request& request) {
  std::vector<Job> jobs;
  for (const lab::StageFolder& stage : request.stages) {
    fs::path recorder;
    for (const auto& [part, runs] : request.runs_of(stage)) {
      const std::string id = part.id;
      const bool tries_models = request.project.has_model(stage, part) && request.has_name(id);
      if (recorder.empty() && (tries_models || !runs.puzzles.empty())) {
        recorder = lab::build_stage_program(request.project, stage, lab::SolutionKind::reference,
                                            fmt::format("puzzles_{}", stage.number));
      }

      const fs::path lesson = stage.folder / part.lesson();
      for (const auto& entry : runs.puzzles) {
        const std::string name = id + '-' + entry.first;
        jobs.emplace_back("the puzzle " + name + " is valid and up to date", [=, &request] {
          const lab::Command command = {recorder, id, lesson / lab::runs_file, entry.first};
          return request.update(lesson / (entry.first + ".puzzle.js"),
                                record_puzzle(command, name, entry.second), "puzzles " + id);
        });
      }

      if (!tries_models) continue;
      jobs.emplace_back("no random game of " + id + " breaks the reference",
                        [=] { return problem_of_models(recorder, id); });
      if (part.on_main_path) add_counterexamples(recorder, stage, id, jobs);
    }
  }
  return run_in_parallel(jobs);
}

}  // namespace octet::selftest
