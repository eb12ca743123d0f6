#include "graders/harness/world/saved_schedule.h"

#include <fstream>

#include "runtime/read_file.h"
#include "testing/failure.h"

namespace octet::grading {
namespace {

struct SavedSchedule {
  std::uint64_t scenario = 0;
  std::uint64_t seed = 0;
  sim::Schedule steps;
};

}  // namespace

void save_schedule(const Counterexample& shrunk, const std::string& file) {
  std::ofstream(file, std::ios::binary)
      << octet::encode(SavedSchedule{current_scenario, shrunk.trace->seed, shrunk.steps});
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
