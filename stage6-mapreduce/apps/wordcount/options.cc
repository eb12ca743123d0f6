#include "stage6-mapreduce/apps/wordcount/wordcount.h"

namespace octet::wordcount {

void add_options(CLI::App& app, Options& options, std::uint32_t& worker) {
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
  app.add_option("--worker", worker)->group("");
  app.add_option("--nodes", options.job.endpoints)->group("");
  app.add_option("--task-time", options.job.task_time_ms)->group("");
  app.add_option("--folder", options.job.folder)->group("");
}

}  // namespace octet::wordcount
