#include "tools/maintainer/selftest/incremental/schedule.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <mutex>
#include <span>
#include <sstream>
#include <unordered_map>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/incremental/input_graph.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/parallel.h"

namespace octet::selftest {
namespace {

using Clock = std::chrono::steady_clock;

/// We build the targets for a batch of tasks at once, because cores sit idle at the end of each
/// build. This is roughly the total running time of one batch's tasks, in seconds.
constexpr double batch_cost = 400;

struct StaleTask : Task {
  InputGraph::Inputs inputs = {};
  std::string key = {};
  double relevance = 0;
};

/// Returns a weight for each recently changed file. The weight decays with every commit since the
/// file last changed.
std::map<std::string, double> recent_changes(const lab::Project& project) {
  std::map<std::string, double> weights;
  // Uncommitted changes weigh 1. In the log, a line with just "/" begins each commit.
  double weight = 1;
  lab::run_lines({"env", "-C", project.root(), "sh", "-c",
                  "git diff --name-only HEAD; git log -30 --name-only --format=tformat:/"},
                 [&](std::string_view line) {
                   if (line == "/") weight *= 0.8;
                   if (!line.empty()) weights.emplace(line, weight);
                 });
  return weights;
}

/// Sorts the tasks so that those affected by recent changes come first, starting with the quick
/// ones. Each changed file's weight is divided among the tasks that read it, so an edit to one
/// reference isn't drowned out by an edit to the simulator.
void sort_by_urgency(std::vector<StaleTask>& tasks, const std::map<std::string, double>& changes) {
  std::unordered_map<const InputGraph::Input*, int> readers;
  for (const StaleTask& task : tasks) {
    for (const auto* input : task.inputs) ++readers[input];
  }

  for (StaleTask& task : tasks) {
    for (const auto* input : task.inputs) {
      if (changes.contains(input->file)) task.relevance += changes.at(input->file) / readers[input];
    }
  }

  // Affected tasks come first, then quick ones, then the most relevance per second, then the
  // cheapest.
  std::ranges::stable_sort(tasks, std::greater(), [](const StaleTask& task) {
    return std::tuple(task.relevance > 0, task.labels.contains("quick"), task.relevance / task.cost,
                      -task.cost);
  });
}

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
      if (!options_.is_fresh && cache_.contains(task.key)) {
        outcomes_.cached.push_back(task.name);
      } else {
        stale_.push_back(std::move(task));
      }
    }

    sort_by_urgency(stale_, recent_changes(project_));
    for (const Task& task : stale_) outcomes_.owed.push_back(task.name);

    // Background tasks run alongside the batches, on whichever cores are idle.
    const std::span<StaleTask> background =
        std::ranges::stable_partition(stale_, std::not_fn(&Task::is_background));
    auto filler = std::async(std::launch::async, [&] {
      lab::parallel_for(background.size(), [&](std::size_t i) { execute(background[i]); });
    });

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
      constexpr unsigned per_core = 2;  // tasks per core, since many tests mostly wait
      lab::parallel_for(
          serial - begin, [&](std::size_t i) { execute(std::span(begin, serial)[i]); }, per_core);
      std::for_each(serial, end, [&](const StaleTask& task) { execute(task); });
    }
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

  void build(std::span<const StaleTask> batch) const {
    const lab::Command targets = targets_of(batch);
    if (targets.empty()) return;
    try {
      lab::build(project_, {.files = targets,
                            .owner = "the tree",
                            .title = fmt::format("{} tests", batch.size()),
                            .wrapper = until_deadline({})});
    } catch (const lab::Failure&) {
      if (has_time()) throw;
    }
  }

  void execute(const StaleTask& task) {
    if (!has_time()) return;
    const auto [ran, timing] = capture_timed(until_deadline(task.command));
    if (!has_time()) {
      fmt::print("time ran out during {}\n", task.name);
      return;
    }
    if (ran.status == 0 && graph_.has_changed(task.inputs)) {
      fmt::print("an input of {} has changed during this run\n", task.name);
      return;
    }
    if (ran.status == 0) {
      cache_.add(task.key);
      cache_.set_timing(task.name, timing);
    }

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
  std::atomic<bool> is_aborted_ = false;
  InputGraph graph_;
  std::vector<StaleTask> stale_;
  std::mutex reporting_;
  Outcomes outcomes_;
};

}  // namespace

Outcomes run_stale(const lab::Project& project, const std::vector<Task>& tasks,
                   const PassCache& cache, const RunOptions& options) {
  return Scheduler(project, cache, options).run(tasks);
}

}  // namespace octet::selftest
