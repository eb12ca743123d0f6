#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::lineage::grader {

using namespace std::chrono_literals;
using grading::fail;
using grading::simulate;
using sim::World;

inline const sim::WorldOptions limited = {.max_events = 100'000};

constexpr NodeId driver = 1;

/// Simulates a driver's environment, consisting of the user's program and executors that take about
/// a second per partition.
///
/// The run fails if the driver computes a partition needlessly or too early, or reports an
/// incomplete dataset. We allow the driver to rely on a lost executor until the loss is reported.
class Executors {
 public:
  struct FirstIds {
    ExecutorId executor;
    DatasetId dataset;
  };

  Executors(sim::World& world, std::size_t count, FirstIds first = {.executor = 4, .dataset = 7});
  Executors(const Executors&) = delete;
  Executors& operator=(const Executors&) = delete;

  // Actions of the user's program.

  /// Declares a dataset under the next ID, ignoring `dataset.dataset`, and returns that ID.
  DatasetId declare(Declare dataset);
  /// Requests a dataset, unless an earlier request is still outstanding.
  void collect(DatasetId dataset);
  /// Runs until all requested datasets have been collected.
  void expect_collected();
  /// Checks that every computed partition was either used as an input or collected.
  void expect_all_used() const;
  /// Allows unnecessary computation, for tests that aren't about 6c.1 and 6c.4.
  void allow_waste() { allows_waste_ = true; }

  // Executors.

  const std::vector<ExecutorId>& ids() const { return ids_; }
  bool is_up(ExecutorId id) const { return executors_.at(id).is_up; }
  /// Crashes an executor and notifies the driver after `report_delay`.
  void lose(ExecutorId id, Duration report_delay = std::chrono::milliseconds(500));
  /// Starts or restarts an executor, without any partitions.
  void join(ExecutorId id);
  /// Sets the latency with which future results reach the driver.
  void delay_results(Duration by) { result_delay_ = by; }

  // Statistics.

  std::size_t attempts() const { return attempts_.size(); }
  std::size_t attempts_at(ExecutorId id) const;

 private:
  /// Every join starts a new incarnation of the executor.
  struct Executor {
    bool is_up = false;
    std::uint64_t incarnation = 0;
    std::uint64_t reported_lost = 0;  // latest incarnation reported to the driver as lost
    Duration busy_until{};
  };
  struct Attempt {
    Partition what;
    ExecutorId executor = 0;
    std::uint64_t incarnation = 0;
    std::size_t order = 0;          // number of attempts issued before this one
    bool is_delivered = false;      // the driver has received Computed
    bool is_durable = false;        // checkpointed, and reported while the executor was up
    bool has_fetch_failed = false;  // the driver has received Missing
  };
  /// For each nondeterministic partition, the attempts from which a copy was derived.
  using Versions = std::map<Partition, std::set<std::uint64_t>>;
  struct Copy {
    std::uint64_t attempt = 0;
    Versions versions;
    bool is_used = false;
  };

  void add_dependencies(DatasetId dataset);
  void on_compute(const Compute& request);
  void read_inputs(std::uint64_t attempt, Duration time);
  void finish(std::uint64_t attempt, const Versions& versions);
  void report_computed(std::uint64_t attempt);
  void report_missing(std::uint64_t attempt, const Partition& input);
  void on_collected(DatasetId dataset);

  // These two describe the rule that the driver's output violates, or return "".
  Violation check_compute(const Compute& request) const;
  Violation check_collected(DatasetId dataset);

  bool is_alive(const Attempt& attempt) const;
  bool is_loss_reported(const Attempt& attempt) const;
  bool exists(const Partition& partition) const;
  bool is_known(const Partition& partition) const;
  bool can_use(const Partition& partition) const;
  Violation why_unavailable(const Partition& partition) const;
  std::vector<Partition> inputs_of(const Partition& partition) const;
  std::vector<Partition> partitions_of(DatasetId dataset) const;

  sim::World& world_;
  std::map<DatasetId, Declare> datasets_;
  bool has_nondeterminism_ = false;
  bool allows_waste_ = false;
  std::set<DatasetId> requested_;
  /// For each dataset, the partitions that it might have needed since it was last requested.
  std::map<DatasetId, std::set<Partition>> dependencies_;
  DatasetId first_dataset_;
  std::vector<ExecutorId> ids_;
  std::map<ExecutorId, Executor> executors_;
  Duration result_delay_ = std::chrono::milliseconds(1);
  std::map<std::uint64_t, Attempt> attempts_;
  std::map<Partition, std::uint64_t> latest_attempts_;
  std::map<Partition, Copy> copies_;  // latest copy of each partition, even if lost
};

}  // namespace octet::lineage::grader
