#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

/// Tests in which several reduce tasks report the same lost output.
namespace octet::mapreduce::grader {
namespace {

/// A worker loses about 17 outputs in a restart that is too quick for the timeout. We count the
/// attempts while half of those tasks are still waiting, when there is no reason for backups.
GRADED_TEST(Scheduling, ManyReportsOfOneLoss, 1,
            "a map task that is being rerun isn't restarted by further reports" + cite("6b.10")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, {.workers = 10, .maps = 200, .reduces = 10});
    cluster.start_job();

    world.run_for(70s);
    world.crash(cluster.workers()[1]);
    world.restart(cluster.workers()[1]);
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
  });
}

enum class Crash : std::uint8_t { permanent, with_restart };

/// Some reduce attempts report a crashed worker only after its map tasks have been rerun.
void report_a_loss_late(World& world, Crash crash, std::size_t late_reports) {
  Cluster cluster(world, {.workers = 7, .maps = 14, .reduces = 120, .worker_timeout = 4s});
  cluster.start_job();
  cluster.wait_for_maps();

  cluster.stall_failed_fetches(late_reports);
  world.run_for(10s);
  world.crash(cluster.workers()[1]);
  if (crash == Crash::with_restart) {
    world.run_for(2s);  // too short for the timeout, but long enough for other attempts to begin
    world.restart(cluster.workers()[1]);
  }
  world.run_for(2 * cluster.recovery_time());

  const std::vector<std::size_t> before = cluster.map_attempts();
  const bool has_recovered = cluster.lost_outputs().empty();

  const std::size_t reports = cluster.time_out_stalled_fetches();
  world.run_until([&] { return has_recovered && cluster.map_attempts() != before; }, 10s);
  for (std::uint32_t map = 0; has_recovered && map < before.size(); ++map) {
    if (cluster.map_attempts()[map] == before[map]) continue;
    const std::string when =
        reports == 0 ? "" : " after " + count_of(reports, "late report") + " of an earlier loss";
    fail(describe("a live worker has the output of map task {}, but the task is rerun{}", map,
                  when) +
         cite("6b.10") + cluster.evidence_of_rerun({Phase::map, map}));
  }
  cluster.expect_done(/*faults=*/1);
}

GRADED_TEST(Scheduling, ALateReportOfALoss, 1,
            "a report about an output that has since been replaced reruns no map task" +
                cite("6b.10")) {
  simulate({.options = limited, .runs = 3}, report_a_loss_late, Crash::permanent,
           /*late_reports=*/2U);

  // While the others wait, the restarted worker redoes its own tasks. The new outputs thus have
  // the same location as the old ones.
  simulate({.options = limited, .runs = 3}, report_a_loss_late, Crash::with_restart,
           /*late_reports=*/6U);
}

}  // namespace
}  // namespace octet::mapreduce::grader
