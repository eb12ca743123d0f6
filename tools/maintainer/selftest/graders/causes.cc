#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "runtime/random.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/causes/mark.h"
#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/shared/building/build.h"
#include "tools/shared/grading/grader_run.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// A third of the mutants is set aside by name. Nobody should study their screens while tuning.
bool is_held_out(const Trial& mutant) {
  return mix(0, mutant.variant.name) % 3 == 0;
}

std::vector<Trial> main_path_mutants(const Request& request, const lab::StageFolder& stage) {
  std::vector<Trial> trials = catalog_trials(stage);
  std::erase_if(trials, [&](const Trial& trial) {
    const auto part = std::ranges::find(stage.parts, trial.graded.part, &lab::Part::id);
    const bool is_on_path = part != stage.parts.end() && part->on_main_path;
    return !is_on_path || trial.graded.must_fail.empty() || !is_selected(request, trial);
  });
  return trials;
}

/// Saves the run that ./lab grade would explain for the mutant's first test, if it is simulated.
std::string record(const Request& request, const fs::path& grader, const Trial& mutant,
                   const fs::path& file) {
  const TemporaryFolder traces;
  const std::string& test = mutant.graded.must_fail.front();
  const lab::GraderRun run = lab::run_grader(
      {"env", fmt::format("OCTET_VARIANT={}", mutant.variant.number()),
       fmt::format("OCTET_MARK={}", causes::mark), grader, "--test", test, "--seed",
       std::to_string(request.first_seed), "--jobs", "1", "--traces", traces.path()});
  if (run.grade().failed_tests().empty()) return "it passes " + test;

  for (const fs::path& trace : lab::tree_files(traces.path(), {".trace"})) {
    fs::copy_file(trace, file, fs::copy_options::overwrite_existing);
  }
  return "";
}

Check score(const Request& request, const std::string& set, std::vector<fs::path> files) {
  std::erase_if(files, [](const fs::path& file) { return !exists(file); });
  if (files.empty()) return skipped(fmt::format("no {} mutant fails in a simulated run", set));

  lab::Command command = {lab::build_tool(request.project, "first_screens")};
  if (request.show && set == "tuning") command.push_back("--show");
  command.insert(command.end(), files.begin(), files.end());

  fmt::print("\nThe {} mutants:\n", set);
  return {fmt::format("the {} mutants can be scored", set),
          lab::run(command) == 0 ? "" : "first_screens has failed"};
}

}  // namespace

Checks check_causes(const Request& request) {
  const fs::path folder = lab::build_folder(request.project, "dev") / "causes";
  std::map<std::string, std::vector<fs::path>> sets;
  std::vector<Job> jobs;

  for (const lab::StageFolder& stage : request.stages) {
    const std::vector<Trial> mutants = main_path_mutants(request, stage);
    if (!stage.nodes || mutants.empty()) continue;
    const fs::path grader = build_variants_grader(request, stage);

    for (const Trial& mutant : mutants) {
      const std::string set = is_held_out(mutant) ? "held-out" : "tuning";
      const std::string name = fmt::format("{}-{}", mutant.graded.part, mutant.variant.name);
      const fs::path file = folder / set / (name + ".trace");
      create_directories(file.parent_path());
      remove(file);

      sets[set].push_back(file);
      jobs.emplace_back(
          fmt::format("the failure of {} can be recorded", name),
          [&request, grader, mutant, file] { return record(request, grader, mutant, file); });
    }
  }

  Checks checks = run_in_parallel(jobs);
  for (const auto& [set, files] : sets) checks.push_back(score(request, set, files));
  return checks;
}

}  // namespace octet::selftest
