#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/scheduling/reruns.h"

/// Tests in which several reduce tasks report the same lost output.
namespace octet::mapreduce::grader {
namespace {

GRADED_TEST(Scheduling, ManyReportsOfOneLoss, 1,
            "a map task that is being rerun isn't restarted by further reports" + cite("6b.10")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, {.workers = 10, .maps = 200, .reduces = 10});
    cluster.start_job();
    report_a_loss_often(world, cluster, cluster.workers()[1], /*restart_after=*/70s);
  });
}

void run_with_late_reports(World& world, Crash crash, std::size_t late_reports) {
  Cluster cluster(world, {.workers = 7, .maps = 14, .reduces = 120, .worker_timeout = 4s});
  cluster.start_job();
  report_a_loss_late(world, cluster, cluster.workers()[1], crash, late_reports);
}

GRADED_TEST(Scheduling, ALateReportOfALoss, 1,
            "a report about an output that has since been replaced reruns no map task" +
                cite("6b.10")) {
  simulate({.options = limited, .runs = 3}, run_with_late_reports, Crash::permanent,
           /*late_reports=*/2U);

  // While the others wait, the restarted worker redoes its own tasks. The new outputs thus have
  // the same location as the old ones.
  simulate({.options = limited, .runs = 3}, run_with_late_reports, Crash::with_restart,
           /*late_reports=*/6U);
}

}  // namespace
}  // namespace octet::mapreduce::grader
