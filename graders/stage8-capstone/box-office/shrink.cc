#include "graders/stage8-capstone/box-office/shrink.h"

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/memory/block_cache.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report_run.h"
#include "runtime/minimize/ddmin.h"

namespace octet::box_office::grader {
namespace {

using namespace std::chrono_literals;
using grading::report;

/// Limits the effort spent on shrinking. We count simulated events instead of time so that every
/// machine finds the same counterexample.
constexpr std::uint64_t shrink_event_budget = 500'000;
constexpr std::uint64_t traced_events = 10'000;

Experiment experiment_with(std::uint64_t seed, const std::vector<User>& users, const Play& play) {
  return {.seed = seed,
          .options = {.network = {.min_latency = 500us, .max_latency = 2ms},
                      .keep_fingerprint = false,
                      .max_events = 2'000'000,
                      .progress = report() != nullptr ? &report()->progress : nullptr,
                      .allows = sim::Leniency::everything()},
          .play = grading::guarded([&](sim::World& world) { play(world, users); })};
}

/// Returns a small subset of the users with which the run violates the same property.
std::vector<User> fewest_users(const std::vector<User>& users, const Play& play,
                               const sim::World& failed) {
  std::uint64_t spent = 0;
  const auto still_fails = [&](const std::vector<User>& some) {
    if (spent > shrink_event_budget) return false;
    const Experiment experiment = experiment_with(failed.seed(), some, play);
    sim::World world(experiment.seed, experiment.options);
    experiment.play(world);
    spent += world.events();
    return world.violation().is_like(failed.violation());
  };

  // We first try the buyers alone, who are a tenth of the users but enough for most violations.
  std::vector<User> buyers = users;
  std::erase_if(buyers,
                [](const User& user) { return !std::holds_alternative<Buy>(user.operation); });
  return ddmin<User>(still_fails(buyers) ? buyers : users, still_fails);
}

}  // namespace

void simulate_users(const Scenario& scenario, const Play& play) {
  grading::cache_small_blocks();
  const std::vector<User>& users = scenario.users;
  Experiment whole = experiment_with(scenario.seed, users, play);
  whole.options.keep_fingerprint = scenario.day == 0 && report() != nullptr;
  const std::uint64_t handlers = report() != nullptr ? report()->progress.handlers : 0;
  sim::World world(whole.seed, whole.options);

  sim::work_so_far() = {.runs = 1};
  whole.play(world);

  if (report() != nullptr) report()->work += sim::work_so_far();
  if (whole.options.keep_fingerprint && world.failure().empty()) {
    report()->fingerprint = mix(report()->fingerprint ^ world.fingerprint());
  }
  if (world.failure().empty()) return;

  // From here on, the test has failed, and we look for the clearest way to show it.
  for (const Episode& episode : scenario.episodes) {
    grading::log_step(fmt::format("        ({} to {} s after opening: {})", episode.time.begin / 1s,
                                  episode.time.end / 1s, episode.story));
  }

  const grading::TestInvocation& invocation = grading::current_invocation();
  if (report() != nullptr && !invocation.verdict_only && invocation.fatal_handler == 0 &&
      world.events() < shrink_event_budget) {
    report()->failure_before_shrinking.set(world.failure());
    const std::vector<User> few = fewest_users(users, play, world);
    const Experiment shrunk = experiment_with(scenario.seed, few, play);
    sim::World small(shrunk.seed, shrunk.options);
    shrunk.play(small);
    if (small.violation().is_like(world.violation())) {  // always true for deterministic nodes
      grading::log_step(fmt::format("        (day {} with only {} of its {} users)",
                                    scenario.day + 1, few.size(), users.size()));
      grading::report_without_shrinking(shrunk, small, handlers, traced_events);
    }
  }

  grading::report_without_shrinking(whole, world, handlers, traced_events);
}

}  // namespace octet::box_office::grader
