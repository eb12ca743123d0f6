#include "runtime/examples/simulations.h"

#include <string>

#include "runtime/examples/application.h"
#include "runtime/examples/primary_backup.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::examples {
namespace {

using primary_backup::Replica;

constexpr NodeId primary_id = 1;
constexpr NodeId backup_id = 2;

/// Describes how the primary overestimates the backup, or returns "" if it doesn't.
std::string check_backup(const sim::World& world) {
  if (!world.is_up(primary_id) || !world.is_up(backup_id)) return "";
  const std::size_t copied = world.view<Replica::View>(primary_id).copied;
  const std::size_t stored = world.view<Replica::View>(backup_id).log.size();
  if (copied <= stored) return "";
  return "the primary counts " + std::to_string(copied) + " entries on the backup, which has " +
         std::to_string(stored);
}

void play(sim::World& world, bool acknowledges_early) {
  using namespace std::chrono_literals;
  add_primary_and_backup(world, acknowledges_early);

  // Store entries during the ten seconds of fault_schedule(), and then let the pair settle.
  Application application(world, /*self=*/1, primary_id);
  for (int i = 0; i < 20; ++i) {
    world.at(i * 500ms, [&application, i] { application.store("entry " + std::to_string(i)); });
  }

  world.run_for(20s);
}

}  // namespace

void add_primary_and_backup(sim::World& world, bool acknowledges_early) {
  for (const NodeId id : {primary_id, backup_id}) {
    world.add(id, [acknowledges_early] {
      return make_node(Replica(
          {.primary = primary_id, .backup = backup_id, .acknowledges_early = acknowledges_early}));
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
  // Every second brings the same faults, each with the times at which it begins and ends.
  for (int i = 0; i < 10; ++i) {
    const Duration at = i * 1s;
    const int effects = i / 2 % 3;  // before, between and after the two effects of a Copy
    plan.push_back({sim::faults::Crash{primary_id}, at + 100ms, at + 200ms});
    plan.push_back({sim::faults::Pause{backup_id}, at + 200ms, at + 300ms});
    plan.push_back({sim::faults::ClockJump{primary_id, 1h}, at + 300ms, at + 400ms});
    plan.push_back({sim::faults::SlowDisk{backup_id, 20ms}, at + 300ms, at + 400ms});
    plan.push_back({sim::faults::CrashInHandler{backup_id, effects}, at + 400ms, at + 700ms});
    plan.push_back({sim::faults::Partition{{primary_id}}, at + 800ms, at + 900ms});
  }
  return plan;
}

}  // namespace octet::examples
