#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace octet::wordcount {

/// What every process of a job knows. All of them cut the input in the same way, so a task needs
/// only its number.
struct Job {
  std::string input;
  std::uint64_t split_bytes = 0;  // 0: choose a size
  std::uint32_t reduce_tasks = 0;
  std::string folder;                  // for everything that the job writes before its end
  std::vector<std::string> endpoints;  // the port of each node, such as "3=40123"
};

struct Options {
  Job job;
  std::string output = "counts";  // the folder for the results
  std::uint32_t workers = 1;
  std::optional<double> kill_after = {};  // the seconds after which a worker gets killed
};

/// The main() of the coordinator's process. It starts the workers, shows what they do, and returns
/// when the results are complete. If the job fails, throws an exception that says why.
void run_job(Options options);

/// The main() of a worker's process. It runs until the coordinator releases it.
void run_worker(const Job& job, std::uint32_t number);

}  // namespace octet::wordcount
