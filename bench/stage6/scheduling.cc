#include <fmt/format.h>

#include <chrono>
#include <stdexcept>
#include <string>

#include "bench/interrupt.h"
#include "bench/samples.h"
#include "bench/stage6/table.h"
#include "runtime/sim/world.h"
#include "runtime/terminal/text_table.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::bench {
namespace {

using namespace mapreduce;

constexpr NodeId coordinator = 0;
constexpr Duration task_time = std::chrono::seconds(10);
constexpr std::uint32_t straggler_factor = 10;  // how many times longer a slow worker takes

/// Simulates a job with two map tasks per worker and one reduce task per ten workers, in which
/// every hundredth worker can be made a straggler.
class SimulatedCluster {
 public:
  SimulatedCluster(std::uint32_t workers, bool has_stragglers)
      : workers_(workers), has_stragglers_(has_stragglers) {
    world_.add(coordinator, [] { return make_coordinator({.coordinator = coordinator}); });
    world_.listen<CoordinatorOutput>(coordinator,
                                     [this](const CoordinatorOutput&) { is_done_ = true; });

    for (std::uint32_t id = 1; id <= workers; ++id) {
      world_.add(id, [] { return make_worker({.coordinator = coordinator}); });
      world_.listen<WorkerOutput>(id, [this, id](const WorkerOutput& output) {
        if (std::holds_alternative<Execute>(output)) execute(id);
      });
    }
  }

  void run_job() {
    const StartJob job{std::vector<std::set<NodeId>>(2UL * workers_), reduce_tasks()};
    world_.input(coordinator, CoordinatorInput(job));
    if (world_.run_until([this] { return is_done_; }, 100 * task_time)) return;
    throw std::runtime_error("the simulated job did not finish; try: ./lab grade 6b");
  }

  std::uint32_t reduce_tasks() const { return workers_ / 10; }
  std::uint32_t tasks() const { return 2 * workers_ + reduce_tasks(); }
  std::uint32_t attempts() const { return attempts_; }
  /// Returns the job's duration relative to an ideal schedule without stragglers or network
  /// latency.
  double slowdown() const {
    constexpr Duration ideal = 3 * task_time;  // two waves of map tasks and one of reduce tasks
    return static_cast<double>(world_.now().count()) / static_cast<double>(ideal.count());
  }

 private:
  void execute(std::uint32_t worker) {
    ++attempts_;
    const bool is_slow = has_stragglers_ && worker % 100 == 10;
    world_.at(world_.now() + task_time * (is_slow ? straggler_factor : 1),
              [this, worker] { world_.input(worker, WorkerInput(Executed{1})); });
  }

  std::uint32_t workers_;
  bool has_stragglers_;
  sim::World world_{1, {.allows = sim::Leniency::everything()}};
  std::uint32_t attempts_ = 0;
  bool is_done_ = false;
};

}  // namespace

std::string simulate_schedulers(const Stage6&) {
  TextTable table;
  table.add(
      "\nSimulated jobs with two map tasks per worker and one reduce task per ten workers.\nSlow "
      "workers take {} times as long.\n\n\t{}\t{}\t{}\t{}\t{}\n",
      straggler_factor, "workers", "slow", "time / best plan", "attempts / task", "simulated in");

  for (const std::uint32_t workers : {10, 100, 1'000, 10'000}) {
    fmt::print(stderr, "{} workers\n", workers);
    for (const bool has_stragglers : {false, true}) {
      stop_if_interrupted();
      SimulatedCluster cluster(workers, has_stragglers);
      const double seconds = seconds_of([&] { cluster.run_job(); });
      const std::uint32_t slow = has_stragglers ? (workers + 90) / 100 : 0;  // workers 10, 110, ...
      table.add("\t{}\t{}\t{:.2f}\t{:.3f}\t{:.1f} s\n", workers, slow, cluster.slowdown(),
                static_cast<double>(cluster.attempts()) / cluster.tasks(), seconds);
    }
  }

  table.print();
  return {};
}

}  // namespace octet::bench
