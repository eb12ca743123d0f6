#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <stdexcept>
#include <system_error>
#include <variant>
#include <vector>

#include "runtime/process/child_process.h"
#include "runtime/process/ports.h"
#include "runtime/tcp/spawn.h"
#include "runtime/temporary_folder.h"
#include "runtime/text/lines.h"
#include "stage6-mapreduce/apps/wordcount/nodes.h"
#include "stage6-mapreduce/apps/wordcount/timeline.h"

namespace octet::wordcount {

using mapreduce::JobDone;
using mapreduce::JobFailed;
using mapreduce::Phase;
namespace fs = std::filesystem;

namespace {

/// Finds a free port for each node.
std::vector<std::string> free_endpoints(std::uint32_t workers) {
  const std::vector<std::uint16_t> ports = free_ports(workers + 1);
  std::vector<std::string> endpoints = {fmt::format("{}={}", coordinator.value, ports[0])};
  for (std::uint32_t id = 1; id <= workers; ++id) {
    endpoints.push_back(fmt::format("{}={}", id, ports[id]));
  }
  return endpoints;
}

/// Workers run this same executable with the --worker option.
Launch launch_of(const Job& job, NodeId worker) {
  std::vector<std::string> command = {"/proc/self/exe",
                                      "--worker=" + std::to_string(worker.value),
                                      "--input=" + job.input,
                                      "--split-size=" + std::to_string(job.split_bytes),
                                      "--reduce-tasks=" + std::to_string(job.reduce_tasks),
                                      "--task-time=" + std::to_string(job.task_time_ms),
                                      "--folder=" + job.folder,
                                      "--nodes"};
  command.insert(command.end(), job.endpoints.begin(), job.endpoints.end());
  command.insert(command.end(), job.flags.begin(), job.flags.end());
  return {.command = std::move(command), .output = Launch::Output::pipe, .own_group = true};
}

/// Runs the coordinator node and supervises the worker processes.
class Cluster {
 public:
  /// Launches the workers and waits until all are ready.
  explicit Cluster(const Options& options)
      : job_(options.job),
        on_progress_(options.on_progress),
        splits_(mapreduce::make_splits(job_.input, job_.split_bytes).size()),
        node_(connect(io_, job_, coordinator, mapreduce::make_coordinator(cluster_config))) {
    for (std::uint32_t id = 1; id <= options.workers; ++id) {
      workers_.try_emplace(id, launch_of(job_, id));
    }

    for (auto& [worker, process] : workers_) {
      process.read_line();  // waits for the worker to print "ready"
      asio::co_spawn(io_, listen(worker), tcp::rethrow);
    }

    node_.on_output = [this](const Bytes& output) {
      decode(output, outcome_.emplace());
      kill_all();
    };

    if (!options.kill_after) return;
    kill_timer_.expires_after(std::chrono::duration_cast<std::chrono::nanoseconds>(
        std::chrono::duration<double>(*options.kill_after)));
    kill_timer_.async_wait([this](asio::error_code) {
      if (workers_.contains(1)) workers_.at(1).signal(SIGKILL);
    });
  }

  /// Runs the job until the last worker has exited.
  void run() {
    log(fmt::format("{} map tasks and {} reduce tasks", splits_, job_.reduce_tasks));
    std::set<NodeId> all_workers;  // the input is local to every worker
    for (const auto& [worker, process] : workers_) {
      log(fmt::format("worker {} is process {}", worker.value, process.pid()));
      all_workers.insert(worker);
    }

    asio::signal_set interrupts(io_, SIGINT, SIGTERM);
    interrupts.async_wait([this](asio::error_code, int) { kill_all(); });

    asio::co_spawn(io_, kill_workers_on_request(), tcp::rethrow);
    asio::co_spawn(io_, show_progress(), tcp::rethrow);
    node_.start();
    node_.input(encode(mapreduce::CoordinatorInput(
        mapreduce::StartJob{std::vector(splits_, all_workers), job_.reduce_tasks})));
    io_.run();
  }

  const Timeline& timeline() const { return timeline_; }

  /// Throws an exception if the job has failed.
  JobDone result() const {
    if (!outcome_) throw std::runtime_error("all workers exited before the job finished");
    if (const auto* failed = std::get_if<JobFailed>(&*outcome_)) {
      const bool is_map = failed->task.phase == Phase::map;
      throw std::runtime_error(fmt::format("{} task {} failed: {}", is_map ? "map" : "reduce",
                                           failed->task.number, last_error_));
    }
    return std::get<JobDone>(*outcome_);
  }

 private:
  double now() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start_).count();
  }

  void kill_all() {
    for (auto& [worker, process] : workers_) process.signal(SIGKILL);
  }

  asio::awaitable<void> kill_workers_on_request() {
    while (true) {
      co_await kill_requests_.async_wait(asio::use_awaitable);
      if (workers_.size() > 1) workers_.begin()->second.signal(SIGKILL);
    }
  }

  asio::awaitable<void> listen(NodeId worker) {
    asio::posix::stream_descriptor output(io_, workers_.at(worker).take_output().release());
    const auto on_line = [&](const std::string& line) { on_worker_line(worker, line); };
    co_await each_line(output, on_line);
    on_worker_exit(worker);
  }

  /// Updates the timeline from a worker's status line (see worker.cc).
  void on_worker_line(NodeId worker, const std::string& line) {
    std::istringstream words(line);
    std::string verb;
    std::string phase;
    std::uint32_t number = 0;
    words >> verb >> phase >> number;
    if (verb == "begin") {
      timeline_.begin(worker, {phase == "map" ? Phase::map : Phase::reduce, number}, now());
    } else if (verb == "done") {
      timeline_.succeed(worker, now());
    } else if (verb == "failed") {
      timeline_.end(worker, Attempt::Status::failed, now());
      last_error_ = line.substr(verb.size() + 1);
    } else {
      timeline_.end(worker, Attempt::Status::wasted, now());
    }
  }

  void on_worker_exit(NodeId worker) {
    workers_.erase(worker);
    fs::remove_all(disk_of(job_, worker));
    if (workers_.empty()) io_.stop();

    if (outcome_) {
      timeline_.end(worker, Attempt::Status::wasted, now());
      return;
    }
    timeline_.crash(worker, now());
    log(fmt::format("worker {} exited, and its files are lost", worker.value));
  }

  asio::awaitable<void> show_progress() {
    asio::steady_timer second(io_);
    while (true) {
      second.expires_after(std::chrono::seconds(1));
      co_await second.async_wait(asio::use_awaitable);
      log(fmt::format("{} of {} map tasks and {} of {} reduce tasks are done",
                      timeline_.finished(Phase::map), splits_, timeline_.finished(Phase::reduce),
                      job_.reduce_tasks));
    }
  }

  void log(const std::string& text) const {
    on_progress_(fmt::format("{:5.1f} s  {}", now(), text));
  }

  const std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  Job job_;
  std::function<void(const std::string&)> on_progress_;
  std::size_t splits_;
  asio::io_context io_{1};
  asio::steady_timer kill_timer_{io_};
  asio::signal_set kill_requests_{io_, SIGUSR1};
  tcp::Runner node_;
  std::map<NodeId, ChildProcess> workers_;  // workers that are still running
  Timeline timeline_;
  std::string last_error_;  // from the most recent failed attempt
  std::optional<mapreduce::CoordinatorOutput> outcome_;
};

/// Rejects binary files, using the common heuristic of a zero byte near the start.
void check_input(const std::string& path) {
  std::string begin(1 << 16, ' ');
  std::ifstream file(path, std::ios::binary);
  file.read(begin.data(), static_cast<std::streamsize>(begin.size()));
  if (!file.is_open() || file.bad()) {
    throw std::system_error(errno, std::generic_category(), "cannot read " + path);
  }

  const std::size_t zero = begin.find('\0');
  if (zero == std::string::npos) return;
  throw std::runtime_error(fmt::format("{} is not a text file: byte {} is zero", path, zero));
}

/// Rejects a folder that already contains results. If an earlier job had more reduce tasks, its
/// leftover files would be mistaken for part of our results.
void check_no_old_results(const std::string& folder) {
  if (!fs::exists(fs::path(folder) / result_name(0))) return;
  throw std::runtime_error(folder +
                           " already contains results; remove it or choose another --output");
}

/// Aims for two splits per worker as a compromise. Large splits are more efficient, because each
/// distinct word is shuffled once per split, but more work is lost to a crash or delayed by a
/// straggler.
std::uint64_t default_split_bytes(const Options& options) {
  const std::uint64_t all = fs::file_size(options.job.input);
  return std::clamp<std::uint64_t>(all / options.workers / 2 + 1, 1 << 20, 256 << 20);
}

void write_file(const fs::path& path, const std::string& content) {
  std::ofstream file(path);
  file << content;
  if (!file.flush()) throw std::runtime_error("cannot write " + path.string());
}

}  // namespace

std::string result_name(std::uint32_t reduce_task) {
  return fmt::format("out-{:05}", reduce_task);
}

std::uint64_t run_job(Options options) {
  check_input(options.job.input);
  check_no_old_results(options.output);
  fs::create_directories(options.output);

  const TemporaryFolder folder(options.output);
  options.job.folder = folder.path();
  if (options.job.split_bytes == 0) options.job.split_bytes = default_split_bytes(options);
  options.job.endpoints = free_endpoints(options.workers);

  Cluster cluster(options);
  cluster.run();

  const std::uint64_t bytes = cluster.result().records;
  for (std::uint32_t task = 0; task < options.job.reduce_tasks; ++task) {
    fs::rename(folder.path() / result_name(task), fs::path(options.output) / result_name(task));
  }

  write_file(fs::path(options.output) / "timeline.svg", to_svg(cluster.timeline()));
  return bytes;
}

}  // namespace octet::wordcount
