#include "tools/maintainer/selftest/graders/schedules.h"

#include <fmt/format.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/grading/grader_run.h"

namespace octet::selftest {
namespace {

/// Checks that the shrunk schedule of a mutant's failure fails the mutant but not the reference.
/// Adds no check if the mutant's failure is of a kind that we don't shrink.
void check_schedule(const std::filesystem::path& program, const Trial& mutant, Checks& checks) {
  const auto run = [&](int variant, const std::string& option) {
    return lab::run_grader({"env", fmt::format("OCTET_VARIANT={}", variant), program, "--test",
                            mutant.graded.must_fail.front(), option})
        .grade()
        .tests.at(0);
  };

  const TemporaryFolder traces;
  const int number = mutant.variant.number();
  const std::string file =
      run(number, "--traces=" + std::string(traces.path())).trace_file + ".schedule";
  if (!std::filesystem::exists(file)) return;

  Check check{fmt::format("the reference passes the shrunk run of {}", mutant.variant.name), ""};
  if (run(number, "--schedule=" + file).passed) check.problem = "the mutant passes it, too";
  if (const auto reference = run(/*variant=*/0, "--schedule=" + file); !reference.passed)
    check.problem = reference.output;
  checks.push_back(check);
}

}  // namespace

Checks check_shrunk_schedules(const Request& request, const lab::StageFolder& stage,
                              const lab::Part& part) {
  constexpr std::size_t sample_size = 8;
  std::vector<Trial> mutants = catalog_trials(stage);
  std::erase_if(mutants, [&](const Trial& trial) {
    return trial.graded.part != part.id || trial.graded.must_fail.empty() ||
           !is_selected(request, trial);
  });
  if (mutants.empty()) return {};

  const std::filesystem::path program = build_variants_grader(request, stage);
  Checks checks;
  for (std::size_t i = 0; i < mutants.size(); i += 1 + mutants.size() / sample_size)
    check_schedule(program, mutants[i], checks);
  return checks;
}

}  // namespace octet::selftest
