#include "graders/stage6-mapreduce/scheduling/reruns.h"

#include <algorithm>

#include "runtime/describe.h"

namespace octet::mapreduce::grader {

void report_a_loss_often(World& world, Cluster& cluster, NodeId victim, Duration restart_after) {
  world.run_for(restart_after);
  world.crash(victim);
  world.restart(victim);
  const std::vector<std::uint32_t> lost = cluster.lost_outputs();
  const auto reruns = [&](std::uint32_t map) { return cluster.map_attempts()[map] - 1; };
  const auto waiting = [&] { return std::ranges::count(lost, 0U, reruns); };
  world.run_until([&] { return 2 * waiting() <= std::ssize(lost); }, 3 * cluster.recovery_time());

  constexpr std::size_t max_reruns = 2;  // as 6b.10 allows
  for (const std::uint32_t map : lost) {
    if (reruns(map) <= max_reruns) continue;
    fail(describe("the output of map task {} was lost once, but the task was rerun {} times "
                  "while other map tasks were waiting",
                  map, reruns(map)) +
         cite("6b.10") + cluster.evidence_of_rerun({Phase::map, map}));
  }
  cluster.expect_done(/*faults=*/1);
}

void report_a_loss_late(World& world, Cluster& cluster, NodeId victim, Crash crash,
                        std::size_t late_reports) {
  cluster.wait_for_maps();

  cluster.stall_failed_fetches(late_reports);
  world.run_for(10s);
  world.crash(victim);
  if (crash == Crash::with_restart) {
    world.run_for(2s);  // too short for the timeout, but long enough for other attempts to begin
    world.restart(victim);
  }
  world.run_for(2 * cluster.recovery_time());

  const std::vector<std::size_t> before = cluster.map_attempts();
  const bool has_recovered = cluster.lost_outputs().empty();

  cluster.time_out_stalled_fetches();
  world.run_until([&] { return has_recovered && cluster.map_attempts() != before; }, 10s);
  for (std::uint32_t map = 0; has_recovered && map < before.size(); ++map) {
    if (cluster.map_attempts()[map] == before[map]) continue;
    fail(describe("a live worker has the output of map task {}, but the task is rerun", map) +
         cite("6b.10") + cluster.evidence_of_rerun({Phase::map, map}));
  }
  cluster.expect_done(/*faults=*/1);
}

}  // namespace octet::mapreduce::grader
