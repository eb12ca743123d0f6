#include "tools/maintainer/selftest/incremental/schedule.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <sstream>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/incremental/urgency.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/parallel.h"

namespace octet::selftest {
namespace {

using Clock = std::chrono::steady_clock;

/// We build the targets for a batch of tasks at once, because cores sit idle at the end of each
/// build. This is roughly the time to build and run one batch's tasks, in seconds.
constexpr double batch_cost = 400;

/// Runs a command under the shell's `time`, because getrusage() would add up concurrent tasks.
std::pair<lab::Captured, Timing> capture_timed(lab::Command command) {
  const TemporaryFolder folder;
  const std::string file = folder.path() / "time";
  const char* const script = R"(
      TIMEFORMAT='%R %U %S'
      { time "$@" 2>&1; } 2>"$0")";
  command.insert(command.begin(), {"bash", "-c", script, file});
  const lab::Captured ran = lab::capture(command);

  double elapsed = 0;
  double user = 0;
  double system = 0;
  std::istringstream(try_read_file(file).value_or("")) >> elapsed >> user >> system;
  return {ran, {elapsed, user + system}};
}

/// Gives the command a network namespace with nothing but a loopback interface.
lab::Command in_own_network(lab::Command command) {
  command.insert(command.begin(),
                 {"bwrap", "--dev-bind", "/", "/", "--unshare-net", "--die-with-parent"});
  return command;
}

/// Some commands create namespaces of their own, so we also need to be able to nest them.
bool has_network_namespaces() {
  return lab::is_installed("bwrap") &&
         lab::capture(in_own_network(in_own_network({"true"}))).status == 0;
}

class Scheduler {
 public:
  Scheduler(const lab::Project& project, const PassCache& cache, const RunOptions& options)
      : project_(project), cache_(cache), options_(options), graph_(project.root()) {}

  Outcomes run(const std::vector<Task>& tasks) {
    for (const Task& each : tasks) {
      StaleTask task{each, graph_.closure(each.reads)};
      task.key = graph_.portable(fmt::format("{}", task.command));
      for (const auto* input : task.inputs) task.key += input->digest;
      if (const auto timing = cache_.timing(task.name)) task.cost = std::max(timing->elapsed, 1.0);
      if (task.has_fixed_ports && !has_namespaces_) task.is_serial = true;
      if (!options_.is_fresh && cache_.contains(task.key)) {
        outcomes_.cached.push_back(task.name);
      } else {
        stale_.push_back(std::move(task));
      }
    }

    stale_ = by_urgency(project_, graph_, std::move(stale_));
    for (const Task& task : stale_) outcomes_.owed.push_back(task.name);

    // Background tasks run alongside the batches, on whichever cores are idle.
    const std::span<StaleTask> background =
        std::ranges::stable_partition(stale_, std::not_fn(&Task::is_background));
    auto filler =
        std::async(std::launch::async, [&] { execute_in_parallel(background, /*per_core=*/1); });

    try {
      run_in_batches(std::span(stale_).first(stale_.size() - background.size()));
    } catch (...) {
      is_aborted_ = true;
      throw;
    }
    filler.get();
    return outcomes_;
  }

 private:
  bool has_time() const { return !is_aborted_ && Clock::now() < options_.deadline; }

  static lab::Command targets_of(std::span<const StaleTask> tasks) {
    std::set<std::string> targets;
    for (const Task& task : tasks) targets.insert(task.builds.begin(), task.builds.end());
    return {targets.begin(), targets.end()};
  }

  void run_in_batches(std::span<StaleTask> tasks) {
    const lab::Command targets = targets_of(tasks);
    if (!targets.empty() && has_time()) lab::request_targets(project_, "dev", targets);

    for (auto end = tasks.begin(); end != tasks.end() && has_time();) {
      const auto begin = end;
      for (double cost = 0; end != tasks.end() && cost < batch_cost; ++end) cost += end->cost;
      build({begin, end});

      const auto serial = std::stable_partition(begin, end, std::not_fn(&Task::is_serial));
      const auto servers =
          std::stable_partition(begin, serial, std::not_fn(&Task::has_fixed_ports));
      execute_in_parallel({begin, servers}, /*per_core=*/2);  // many tests mostly wait
      // These run ./lab, which repairs the build folder and mustn't meet a file that a test writes.
      execute_in_parallel({servers, serial}, /*per_core=*/1);
      std::for_each(serial, end, [&](const StaleTask& task) { execute(task); });
    }
  }

  void execute_in_parallel(std::span<const StaleTask> tasks, unsigned per_core) {
    lab::parallel_for(tasks.size(), [&](std::size_t i) { execute(tasks[i]); }, per_core);
  }

  lab::Command until_deadline(lab::Command command) const {
    // timeout(1) takes 0 to mean no limit, so we always allow at least one second.
    const auto left =
        std::chrono::ceil<std::chrono::seconds>(options_.deadline - Clock::now()).count();

    // It also starts a process group that Ctrl-C doesn't reach, so we have it stop with its parent.
    const char* const script =
        R"(exec setpriv --pdeathsig TERM timeout -k 10 "$0" "$@" </dev/null)";
    command.insert(command.begin(), {"sh", "-c", script, std::to_string(left < 1 ? 1 : left)});
    return command;
  }

  /// Builds what the batch needs. After an error, we try each target to find out which are broken.
  void build(std::span<const StaleTask> batch) {
    lab::Command targets = targets_of(batch);
    std::erase_if(targets, [&](const std::string& target) { return broken_.contains(target); });
    if (targets.empty() || !build_error(targets, fmt::format("{} tests", batch.size()))) return;

    for (const std::string& target : targets) {
      if (!has_time()) return;
      if (const auto error = build_error({target}, target)) broken_.emplace(target, *error);
    }
  }

  std::optional<std::string> build_error(const lab::Command& targets,
                                         const std::string& title) const try {
    lab::build(project_, {.files = targets,
                          .owner = "the tree",
                          .title = title,
                          .keeps_going = targets.size() > 1,
                          .wrapper = until_deadline({})});
    return std::nullopt;
  } catch (const lab::Failure& failure) {
    return failure.what();
  }

  void execute(const StaleTask& task) {
    if (!has_time()) return;
    for (const std::string& target : task.builds) {
      if (!broken_.contains(target)) continue;
      report(task, {1, fmt::format("cannot build {}: {}\n", target, broken_.at(target))}, {});
      return;
    }

    // The deadline belongs inside the namespace, because bwrap doesn't forward signals.
    lab::Command command = until_deadline(task.command);
    if (task.has_fixed_ports && has_namespaces_) command = in_own_network(command);

    const auto [ran, timing] = capture_timed(command);
    if (!has_time()) {
      fmt::print("time ran out during {}\n", task.name);
      return;
    }
    if (ran.status == 0 && graph_.has_changed(task.inputs)) {
      fmt::print("an input of {} has changed during this run\n", task.name);
      return;
    }

    if (ran.status == 0) cache_.add(task.key);
    if (ran.status != skipped_status) cache_.set_timing(task.name, timing);
    report(task, ran, timing);
  }

  void report(const Task& task, const lab::Captured& ran, Timing timing) {
    const std::lock_guard lock(reporting_);
    const auto [verdict, names] = ran.status == 0 ? std::pair("passed", &outcomes_.passed)
                                  : ran.status == skipped_status
                                      ? std::pair("skipped", &outcomes_.skipped)
                                      : std::pair("FAILED", &outcomes_.failed);
    names->push_back(task.name);
    std::erase(outcomes_.owed, task.name);
    fmt::print("{:>4}/{} {} {} ({:.0f} s)\n{}", stale_.size() - outcomes_.owed.size(),
               stale_.size(), verdict, task.name, timing.elapsed,
               ran.status == 0 ? "" : ran.output);
  }

  const lab::Project& project_;
  const PassCache& cache_;
  const RunOptions options_;
  const bool has_namespaces_ = has_network_namespaces();
  std::atomic<bool> is_aborted_ = false;
  InputGraph graph_;
  std::vector<StaleTask> stale_;
  std::map<std::string, std::string> broken_;  // the error of each target that can't be built
  std::mutex reporting_;
  Outcomes outcomes_;
};

}  // namespace

Outcomes run_stale(const lab::Project& project, const std::vector<Task>& tasks,
                   const PassCache& cache, const RunOptions& options) {
  return Scheduler(project, cache, options).run(tasks);
}

}  // namespace octet::selftest
