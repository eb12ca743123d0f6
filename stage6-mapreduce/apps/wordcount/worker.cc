#include <fmt/format.h>

#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <chrono>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <thread>
#include <utility>
#include <variant>

#include "runtime/crash/reporter.h"
#include "runtime/temporary_folder.h"
#include "stage6-mapreduce/apps/wordcount/nodes.h"

namespace octet::wordcount {
namespace {

void log(const std::string& line) {
  fmt::print("{}\n", line);
  std::fflush(stdout);
}

/// Returns the map tasks whose outputs were lost when their workers exited.
mapreduce::Unreachable missing_outputs(const std::vector<std::string>& map_outputs) {
  mapreduce::Unreachable tasks;
  for (std::uint32_t task = 0; task < map_outputs.size(); ++task) {
    if (!std::filesystem::exists(map_outputs[task])) tasks.map_tasks.push_back(task);
  }
  return tasks;
}

/// Executes a worker's tasks using the functions of part 6a, and reports each attempt on stdout:
///
///     begin map 3
///     done
///
/// The last line can also be "unreachable", or "failed" with the reason.
class Executor {
 public:
  Executor(const Job& job, NodeId worker, mapreduce::Job functions)
      : job_(job),
        functions_(std::move(functions)),
        worker_(worker),
        splits_(mapreduce::make_splits(job.input, job.split_bytes)) {
    std::filesystem::create_directory(disk_of(job, worker));
  }

  /// Blocks until the attempt has succeeded or failed.
  mapreduce::WorkerInput execute(const mapreduce::Execute& what) const try {
    const bool is_map = what.task.phase == mapreduce::Phase::map;
    log(fmt::format("begin {} {}", is_map ? "map" : "reduce", what.task.number));
    std::this_thread::sleep_for(std::chrono::milliseconds(job_.task_time_ms));

    mapreduce::WorkerInput result = is_map ? map(what.task.number) : reduce(what);
    log(std::holds_alternative<mapreduce::Executed>(result) ? "done" : "unreachable");
    return result;
  } catch (const std::exception& error) {
    log(fmt::format("failed {}", report_exception(error).value_or(error.what())));
    return mapreduce::Failed();
  }

 private:
  mapreduce::WorkerInput map(std::uint32_t task) const {
    const mapreduce::Split& split = splits_.at(task);
    const TemporaryFolder folder(disk_of(job_, worker_));
    const std::vector<std::string> files = mapreduce::run_map(
        functions_, split, {.folder = folder.path(), .partitions = job_.reduce_tasks});
    for (std::uint32_t reduce = 0; reduce < job_.reduce_tasks; ++reduce) {
      std::filesystem::rename(files.at(reduce), map_output(worker_, task, reduce));
    }
    return mapreduce::Executed{split.end - split.begin};
  }

  mapreduce::WorkerInput reduce(const mapreduce::Execute& what) const {
    std::vector<std::string> files;
    for (const NodeId source : what.sources) {
      const auto map = static_cast<std::uint32_t>(files.size());
      files.push_back(map_output(source, map, what.task.number));
    }
    try {
      mapreduce::run_reduce(functions_, files, job_.folder + "/" + result_name(what.task.number));
      return mapreduce::Executed();
    } catch (const std::exception&) {
      mapreduce::Unreachable lost = missing_outputs(files);
      if (lost.map_tasks.empty()) throw;
      return lost;
    }
  }

  /// Returns the path of the file that a map task wrote for a reduce task on this worker's disk.
  ///
  /// Reduce tasks can read the file directly because all processes share one machine, whereas in a
  /// real cluster they would have to fetch it from the worker.
  std::string map_output(NodeId worker, std::uint32_t map, std::uint32_t reduce) const {
    return fmt::format("{}/map-{}-for-{}", disk_of(job_, worker), map, reduce);
  }

  Job job_;
  mapreduce::Job functions_;
  NodeId worker_;
  std::vector<mapreduce::Split> splits_;
};

}  // namespace

/// Tasks run on a second thread so that the node can keep handling messages.
void run_worker(const Job& job, std::uint32_t number, const mapreduce::Job& functions) {
  const Executor executor(job, number, functions);
  asio::io_context io(1);
  asio::thread_pool task_thread(1);
  tcp::Runner node = connect(io, job, number, mapreduce::make_worker(cluster_config));

  const auto execute = [&](const mapreduce::Execute& what) {
    const mapreduce::WorkerInput result = executor.execute(what);
    asio::post(io, [&node, result] { node.input(encode(result)); });
  };

  node.on_output = [&](const Bytes& bytes) {
    mapreduce::WorkerOutput output;
    decode(bytes, output);
    if (std::holds_alternative<mapreduce::Released>(output)) {
      io.stop();
      return;
    }
    asio::post(task_thread,
               [&execute, what = std::get<mapreduce::Execute>(output)] { execute(what); });
  };

  log("ready");
  node.start();
  io.run();
}

}  // namespace octet::wordcount
