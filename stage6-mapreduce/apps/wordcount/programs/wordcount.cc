// Counts the words in a file by running your coordinator and workers (part 6b) as processes, which
// execute tasks using your functions from part 6a.

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <thread>

#include "runtime/support/run_main.h"
#include "stage6-mapreduce/apps/wordcount/tuned_map.h"
#include "stage6-mapreduce/apps/wordcount/wordcount.h"

int main(int argc, char** argv) {
  using namespace octet::wordcount;
  Options options;
  options.workers = std::clamp(std::thread::hardware_concurrency(), 1U, 64U);
  options.on_progress = [](const std::string& line) {
    fmt::print("{}\n", line);
    std::fflush(stdout);
  };

  std::uint32_t worker = 0;
  bool is_tuned = false;
  CLI::App app("Count the words in a file using worker processes that you can kill.");
  add_options(app, options, worker);
  app.add_flag("--tuned", is_tuned, "Replace your map function with an optimized one");

  return octet::run_main(app, argc, argv, [&] {
    if (options.job.reduce_tasks == 0) options.job.reduce_tasks = options.workers;
    if (is_tuned) options.job.flags = {"--tuned"};

    if (worker != 0) {
      octet::mapreduce::Job functions = octet::mapreduce::word_count();
      if (is_tuned) functions.map = tuned_map;
      run_worker(options.job, worker, functions);
    } else {
      const std::uint64_t bytes = run_job(options);
      fmt::print("counted the words of {} bytes; see {}/\n", bytes, options.output);
    }
  });
}
