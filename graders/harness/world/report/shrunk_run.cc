#include "graders/harness/world/report/shrunk_run.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/minimize/schedule.h"
#include "runtime/read_file.h"
#include "runtime/support/builtin_properties.h"

namespace octet::grading {
namespace {

struct SavedSchedule {
  std::uint64_t scenario = 0;
  std::uint64_t seed = 0;
  sim::Schedule steps;
};

/// Allows for a second or two. Steps are much slower in an external program (--program).
std::uint64_t step_budget() {
  return std::getenv("OCTET_PROGRAM") ? 3'000 : 300'000;
}

}  // namespace

bool can_shrink(const Minimized& failed, const std::vector<std::string>& rules) {
  if (rules.empty() || !failed.is_repeatable) return false;
  return failed.failure.property == handler_property ||
         std::ranges::contains(rules, failed.failure.rule());
}

std::optional<trace::Trace> shrunk_run(const Experiment& experiment, const Minimized& smallest,
                                       const std::string& file) {
  const sim::PlaybackResult whole =
      sim::play_back(experiment, sim::record_schedule(experiment, smallest.plan));

  const auto fails = [&](const sim::PlaybackResult& run) {
    return run.failure.is_like(smallest.failure);
  };
  if (!fails(whole)) return std::nullopt;

  const sim::Schedule steps = sim::shrink_schedule(experiment, whole.steps, fails, step_budget());
  trace::Trace trace = sim::traced_playback(experiment, steps, current_invocation().stop_at);
  if (trace.violation.empty()) return std::nullopt;  // the nodes are not deterministic

  std::ofstream(file, std::ios::binary)
      << octet::encode(SavedSchedule{current_scenario, experiment.seed, steps});
  return trace;
}

void check_schedule(Experiment experiment, const std::string& file) {
  SavedSchedule saved;
  octet::decode(read_file(file), saved);
  if (saved.scenario != current_scenario) return;
  experiment.seed = saved.seed;
  const sim::PlaybackResult run = sim::play_back(experiment, saved.steps);
  if (!run.failure.empty()) fail(run.failure);
}

}  // namespace octet::grading
