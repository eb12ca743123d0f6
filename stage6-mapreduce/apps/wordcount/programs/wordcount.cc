// Counts the words in a file by running your coordinator and workers (part 6b) as processes, which
// execute tasks using your functions from part 6a.

#include <CLI/CLI.hpp>
#include <algorithm>
#include <thread>

#include "runtime/support/run_main.h"
#include "stage6-mapreduce/apps/wordcount/wordcount.h"

int main(int argc, char** argv) {
  using namespace octet::wordcount;
  Options options;
  options.workers = std::clamp(std::thread::hardware_concurrency(), 1U, 64U);

  CLI::App app("Count the words in a file using worker processes that you can kill.");
  app.add_option("--input", options.job.input, "A text file")->required();
  app.add_option("--output", options.output, "The folder for the results")->capture_default_str();
  app.add_option("--workers", options.workers, "The number of worker processes")
      ->check(CLI::Range(1, 64))
      ->capture_default_str();
  app.add_option("--reduce-tasks", options.job.reduce_tasks,
                 "Number of reduce tasks; default: one per worker")
      ->check(CLI::Range(1, 10'000));
  app.add_option(
         "--split-size", options.job.split_bytes,
         "Input size per map task, such as 16MB; default: two tasks per worker, up to 256 MB each")
      ->transform(CLI::AsSizeValue(/*kb_is_1000=*/false));
  app.add_option("--kill-after", options.kill_after, "Kill a worker after this many seconds")
      ->check(CLI::NonNegativeNumber);

  // Hidden options that the coordinator uses to launch the workers.
  std::uint32_t worker = 0;
  app.add_option("--worker", worker)->group("");
  app.add_option("--nodes", options.job.endpoints)->group("");
  app.add_option("--folder", options.job.folder)->group("");

  return octet::run_main(app, argc, argv, [&] {
    if (options.job.reduce_tasks == 0) options.job.reduce_tasks = options.workers;
    if (worker != 0) {
      run_worker(options.job, worker);
    } else {
      run_job(options);
    }
  });
}
