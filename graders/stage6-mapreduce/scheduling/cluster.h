#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "runtime/violation.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce::grader {

using namespace std::chrono_literals;
using grading::fail;
using grading::simulate;
using sim::World;

/// Allows about ten times the events of a normal run, so that a message loop fails quickly.
inline const sim::WorldOptions limited = {.max_events = 300'000};

constexpr NodeId coordinator = 200;

/// Slowdown at which a worker effectively never finishes a task.
constexpr std::int64_t hang_factor = 1'000'000;

/// More records than 32 bits can count. Few tests use it, so that an overflow costs only those.
constexpr std::uint64_t many_records = 5'000'000'000;

/// Returns how many attempts 6b.6 allows for this many tasks if there are no faults: 1.5 each.
constexpr std::size_t max_attempts_for(std::size_t tasks) {
  return tasks * 3 / 2;
}

struct Workload {
  std::size_t workers = 4;
  std::uint32_t maps = 20;
  std::uint32_t reduces = 12;
  Duration task_time = std::chrono::seconds(4);  // of one attempt, give or take 20%
  Duration worker_timeout = std::chrono::seconds(1);
  std::uint32_t max_failures = 4;
  std::uint32_t first_id = 3;             // ID of the first worker
  std::uint64_t map_records = 1'000'000;  // of the first map task; each next one reads one more
};

std::string to_string(const Task& task);
Description to_string(NodeId worker);
std::vector<Task> tasks_of(const Workload& load);

/// Simulates a coordinator, workers and the environment that executes their tasks, in which a
/// worker's crash erases the map outputs stored there.
///
/// The run fails if a worker starts an invalid task or is released too early, or if the coordinator
/// reports a wrong outcome.
class Cluster {
 public:
  Cluster(sim::World& world, const Workload& load);
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;

  const std::vector<NodeId>& workers() const { return workers_; }
  NodeId add_worker();

  /// Starts the job, with `splits` listing the workers that store each map task's input, if any.
  void start_job(std::vector<std::set<NodeId>> splits = {});

  /// Multiplies the duration of this worker's future tasks, without delaying any messages.
  void slow_down(NodeId worker, std::int64_t factor) { slowdown_[worker] = factor; }
  /// Restores all workers to normal speed, but excludes `workers` when computing time limits.
  void exclude_from_time_limits(const std::vector<NodeId>& workers) {
    slowdown_.clear();
    for (const NodeId worker : workers) slow_down(worker, 1);
  }
  /// Makes the task's `attempt`-th attempt (counting from 1) hang, whichever worker runs it.
  void inject_hang(const Task& task, std::uint32_t attempt) {
    attempts_until_hang_[task] = attempt;
  }
  /// Crashes and replaces every worker that is running this map task or stores its output, so the
  /// task has to run again, and makes that attempt hang. Returns the number of crashes and hangs.
  std::int64_t lose_output_and_hang(std::uint32_t map);
  /// The user's function will fail this many times in this task.
  void inject_failures(const Task& task, std::uint32_t times) { failures_left_[task] = times; }
  void inject_permanent_failure(const Task& task) {
    inject_failures(task, std::numeric_limits<std::uint32_t>::max());
  }
  /// Makes the next `count` failed fetches block their attempts, like connections to a dead host.
  /// A worker that misses an output on its own disk still notices at once.
  void stall_failed_fetches(std::size_t count) { fetches_to_stall_ = count; }
  /// Ends the stalled attempts with Unreachable.
  void time_out_stalled_fetches();

  /// Runs until the output of every map task is stored on a live worker, or the job has ended.
  void wait_for_maps();
  /// Runs until a worker is executing this task, and returns that worker.
  NodeId wait_for_attempt(const Task& task);

  /// Requires the job to finish in time, allowing an extra `recovery_time()` per fault.
  void expect_done(std::int64_t faults = 0);
  /// Expects JobFailed. Once the task has failed `max_failures` times, we let no more attempts
  /// finish, so the coordinator can't wait for another failure.
  void expect_failed(const Task& task);
  /// From now on, fails the run if a reduce task can't fetch a map output.
  void forbid_fetch_failures() { may_fetch_fail_ = false; }
  /// Requires every live worker to be released within four worker timeouts.
  void expect_released();

  /// Limits the number of attempts in a job in which no worker has crashed or been slow (6b.6).
  void expect_attempts_at_most(std::size_t max) const;
  /// Requires this many attempts at map tasks to have run on a worker storing their input (6b.4).
  void expect_local_attempts_at_least(std::size_t min) const;
  /// Points the explanation to the task's latest attempt, which shouldn't have begun, and describes
  /// the last failed fetch.
  Violation evidence_of_rerun(const Task& task) const;

  /// Time that we allow for each fault (6b.5, 6b.6). It covers noticing the fault and then running
  /// a lost map task and a reduce task in turn, with plenty to spare.
  Duration recovery_time() const { return 4 * (load_.task_time + config_.worker_timeout); }

  std::size_t attempts() const { return attempts_; }
  /// Returns the number of attempts at each map task.
  const std::vector<std::size_t>& map_attempts() const { return map_attempts_; }
  /// Returns the map tasks that have been executed, but whose output no live worker has.
  std::vector<std::uint32_t> lost_outputs() const;
  /// How many times the user's function has failed in this task.
  std::uint32_t failures(const Task& task) const {
    return failures_.contains(task) ? failures_.at(task) : 0;
  }
  std::size_t tasks() const { return load_.maps + load_.reduces; }

 private:
  struct Running {
    std::uint64_t attempt = 0;
    std::uint64_t incarnation = 0;  // the worker's incarnation when the attempt began
    Execute what;
    Duration since{};
    std::uint64_t step = 0;  // the trace's number for the Execute
  };

  struct Attempts {
    std::size_t count = 0;
    std::uint64_t last_step = 0;  // the trace's number for the latest Execute
  };

  struct Release {
    std::uint64_t incarnation = 0;
    std::uint64_t step = 0;
  };

  /// A map task, and a worker that has executed it or is asked for its output.
  struct Placement {
    std::uint32_t map = 0;
    NodeId worker;
  };

  /// Explains why the job hasn't finished, and which rule is violated if that persists.
  struct Obstacle {
    Description what;
    Citation rule;
    Description evidence = {};  // further lines
  };

  /// A time in which a worker had no task.
  struct Pause {
    NodeId worker;
    Duration time{};
    std::optional<Task> next = {};  // the task that ended it
  };

  // The environment of a worker.
  NodeId id_of_worker(std::size_t index) const;
  std::set<NodeId> default_holders() const;

  void execute(NodeId worker, const Execute& what);
  Violation check_execute(NodeId worker, const Execute& what) const;
  Violation check_sources(const Execute& what) const;
  void fetch(NodeId worker, std::uint64_t attempt);
  void finish(NodeId worker, std::uint64_t attempt);
  void answer(NodeId worker, const WorkerInput& input);
  void release(NodeId worker);
  const Running* running(NodeId worker) const;
  bool is_released(NodeId worker) const;

  // What the coordinator reports (outcomes.cc).
  std::uint64_t records_of(const Task& task) const;
  Violation check_outcome(const JobDone& done) const;
  Violation check_outcome(const JobFailed& failed) const;
  Description explain_total(std::uint64_t expected, std::uint64_t reported) const;
  void on_job_end(const CoordinatorOutput& output);

  Duration time_without_faults() const;
  bool has_output(NodeId worker, std::uint32_t map) const;
  bool is_done(const Task& task) const;
  Description most_attempts() const;

  // Why a job is late (obstacles.cc).
  Obstacle find_obstacle() const;
  std::optional<Obstacle> obstacle_of(const Task& task) const;
  std::optional<Obstacle> obstacle_of_waiting(const Task& task) const;
  Obstacle explain_slow_progress() const;
  Description missing_input(const Task& task, NodeId worker) const;
  Description last_failed_fetch() const;
  Description longest_pause() const;
  std::optional<NodeId> long_idle_worker() const;
  bool is_available(NodeId worker) const;
  Duration idle_time(NodeId worker) const;
  Description unfinished_work() const;
  [[noreturn]] void fail_late(const Description& expected) const;

  sim::World& world_;
  Workload load_;
  ClusterConfig config_;
  std::vector<NodeId> workers_;
  std::vector<std::set<NodeId>> splits_;
  std::map<NodeId, std::int64_t> slowdown_;
  std::map<Task, std::int64_t> attempts_until_hang_;
  std::map<Task, std::uint32_t> failures_left_;
  std::map<Task, std::uint32_t> failures_;  // number of failures so far

  std::map<NodeId, Running> running_;
  /// For each (worker, map task), the incarnation of the worker that produced the output.
  std::map<std::pair<NodeId, std::uint32_t>, std::uint64_t> outputs_;
  std::set<std::uint32_t> reduced_;

  std::optional<CoordinatorOutput> outcome_;
  std::uint64_t outcome_step_ = 0;
  std::map<NodeId, Release> released_;
  std::size_t attempts_ = 0;
  std::vector<std::size_t> map_attempts_;
  std::size_t local_attempts_ = 0;
  std::optional<Placement> last_remote_attempt_;
  std::size_t fetches_to_stall_ = 0;
  std::map<NodeId, Unreachable> stalled_fetches_;
  bool may_fetch_fail_ = true;
  bool may_finish_ = true;

  // Evidence for the report on a late job.
  Duration started_at_{};
  Duration busy_time_{};  // total duration of the attempts that have ended
  std::map<NodeId, Duration> idle_since_;
  std::optional<Pause> longest_pause_;  // of those that have ended
  std::map<Task, Attempts> attempts_at_;
  std::optional<Placement> last_failed_fetch_;
  std::map<Task, Placement> fetch_failures_;             // the latest one of each reduce task
  std::map<std::uint32_t, std::size_t> failed_fetches_;  // by map task
};

}  // namespace octet::mapreduce::grader
