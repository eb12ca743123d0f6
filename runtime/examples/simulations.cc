#include "runtime/examples/simulations.h"

#include <string>

#include "runtime/examples/application.h"
#include "runtime/examples/primary_backup.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::examples {
namespace {

using primary_backup::Replica;

std::string check_backup(const sim::World& world) {
  if (!world.is_up(1) || !world.is_up(2)) return "";
  const std::size_t copied = world.view<Replica::View>(1).copied;
  const std::size_t stored = world.view<Replica::View>(2).log.size();
  if (copied <= stored) return "";
  return "the primary counts " + std::to_string(copied) + " entries on the backup, which has " +
         std::to_string(stored);
}

void play(sim::World& world, bool acknowledges_early) {
  using namespace std::chrono_literals;
  add_primary_and_backup(world, acknowledges_early);

  Application application(world, 1, 1);
  for (int i = 0; i < 20; ++i) {
    world.at(i * 500ms, [&application, i] { application.store("entry " + std::to_string(i)); });
  }

  world.run_for(20s);
}

}  // namespace

void add_primary_and_backup(sim::World& world, bool acknowledges_early) {
  for (const NodeId id : {1, 2}) {
    world.add(id, [acknowledges_early] {
      return make_node(
          Replica({.primary = 1, .backup = 2, .acknowledges_early = acknowledges_early}));
    });
  }
  world.always("what is counted is stored", [&world] { return check_backup(world); });
}

Experiment primary_backup_experiment(std::uint64_t seed, bool acknowledges_early) {
  return {.seed = seed,
          .options = {.network = {.loss = 10_percent,
                                  .duplication = 10_percent,
                                  .long_delay = 1_percent}},
          .play = [acknowledges_early](sim::World& world) { play(world, acknowledges_early); }};
}

sim::Plan fault_schedule() {
  using namespace std::chrono_literals;
  sim::Plan plan;
  for (int i = 0; i < 10; ++i) {
    const Duration at = i * 1s;
    plan.push_back({sim::faults::Crash{1}, at + 100ms, at + 200ms});
    plan.push_back({sim::faults::Pause{2}, at + 200ms, at + 300ms});
    plan.push_back({sim::faults::ClockJump{1, 1h}, at + 300ms, at + 400ms});
    plan.push_back({sim::faults::SlowDisk{2, 20ms}, at + 300ms, at + 400ms});
    plan.push_back({sim::faults::CrashInHandler{2, i / 2 % 3}, at + 400ms, at + 700ms});
    plan.push_back({sim::faults::Partition{{1}}, at + 800ms, at + 900ms});
  }
  return plan;
}

}  // namespace octet::examples
