// Closes the books with your MapReduce (parts 6a and 6b), on the worker processes of stage 6's
// word count. It leaves its results in the output folder, and prints its progress as JSON:
//
//     {"progress": "4 of 12 map tasks and 0 of 3 reduce tasks are done"}
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "runtime/support/run_main.h"
#include "stage6-mapreduce/apps/wordcount/wordcount.h"
#include "stage8-capstone/apps/service/sidecar/host.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/books_job.h"

namespace octet::service::app {
namespace {

constexpr std::uint32_t worker_count = 3;
constexpr std::uint64_t map_task_count = 12;

/// Tasks run outside the event loop, so we limit the processor time of each whole process. Even
/// with full logs, one needs only a few seconds.
constexpr std::chrono::seconds max_process_time(30);

void print_progress(const std::string& text) {
  fmt::print("{}\n", nlohmann::json({{"progress", text}}).dump());
  std::fflush(stdout);
}

void close_books(wordcount::Options options) {
  options.workers = worker_count;
  options.job.reduce_tasks = worker_count;
  options.job.split_bytes = std::filesystem::file_size(options.job.input) / map_task_count + 1;
  options.on_progress = print_progress;

  wordcount::run_job(options);
}

/// Runs the coordinator if `worker` is 0.
void run_process(const wordcount::Options& options, std::uint32_t worker) try {
  limit_processor_time(max_process_time);
  if (worker == 0) {
    close_books(options);
  } else {
    wordcount::run_worker(options.job, worker, books::job());
  }
} catch (const std::exception& error) {
  crash_if_from_solution(error);
  throw;
}

}  // namespace
}  // namespace octet::service::app

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::service::app;
  begin_piece();

  wordcount::Options options;
  std::uint32_t worker = 0;
  CLI::App app("Reconcile the service's sales with the ledger and the store.");
  wordcount::add_options(app, options, worker);

  return run_main(app, argc, argv, [&] { run_process(options, worker); });
}
