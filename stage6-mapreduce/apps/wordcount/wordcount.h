#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "stage6-mapreduce/api/mapreduce.h"

/// Runs a MapReduce job on worker processes, each of which is this same program. The job counts
/// words in programs/wordcount.cc, but the capstone runs one of its own.
namespace octet::wordcount {

/// Configuration shared by all processes of a job. Since every process computes the same splits, a
/// task can be identified by number alone.
struct Job {
  std::string input;
  std::uint64_t split_bytes = 0;  // 0 chooses a size automatically
  std::uint32_t reduce_tasks = 0;
  std::uint32_t task_time_ms = 0;      // added to every task, to imitate a larger input
  std::string folder;                  // for intermediate files
  std::vector<std::string> endpoints;  // the port of each node, such as "3=40123"
  std::vector<std::string> flags;      // the program's own flags, which its workers need too
};

struct Options {
  Job job;
  std::string output = "counts";  // the folder for the results
  std::uint32_t workers = 1;
  std::optional<double> kill_after = {};  // seconds until we kill a worker
  std::function<void(const std::string& line)> on_progress = [](const std::string&) {};
};

/// Adds the command-line options of the coordinator, and the hidden ones that it passes to its
/// workers. After parsing, `worker` is this process's number, or 0 for the coordinator.
void add_options(CLI::App& app, Options& options, std::uint32_t& worker);

/// Returns the name of the file in the output folder that a reduce task writes.
std::string result_name(std::uint32_t reduce_task);

/// Entry point of the coordinator process, which launches the workers and reports their progress
/// until the results are complete. Each SIGUSR1 kills a worker, unless it is the last one. Returns
/// the size of the input in bytes, or throws an exception with the reason if the job fails.
std::uint64_t run_job(Options options);

/// Entry point of a worker process, which runs until released by the coordinator.
void run_worker(const Job& job, std::uint32_t number, const mapreduce::Job& functions);

}  // namespace octet::wordcount
