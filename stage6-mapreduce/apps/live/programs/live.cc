// Streaming job that counts lines per minute using your brokers (part 6d), windows (6e) and
// checkpoints (6f), with a web page on which you can kill any broker or worker.
#include "stage6-mapreduce/apps/live/live.h"

#include <CLI/CLI.hpp>
#include <stdexcept>
#include <string>

#include "runtime/support/missing_code.h"
#include "runtime/support/run_main.h"

namespace {

/// Runs the job. If it reaches code that the student hasn't written yet, we shorten the error to
/// the file and line and suggest what to do next.
void run_with_hint(const octet::live::Options& options) try {
  run_live(options);
} catch (const std::exception& error) {
  const std::string location = octet::missing_code_in(error.what());
  if (location.empty()) throw;
  throw std::runtime_error(std::string(octet::missing_code_marker) + location +
                           "\nWrite this code first, or run ours: ./lab run 6 live --reference");
}

}  // namespace

int main(int argc, char** argv) {
  using namespace octet::live;
  Options options;
  options.broker = OCTET_KAFKA_NODE;

  CLI::App app("Count a stream's lines per minute while you kill brokers and workers.");
  app.add_option("--input", options.input,
                 "CSV file of times and places; default: generated taxi departures");
  app.add_option("--rate", options.rate, "Lines per second, until you change it on the page")
      ->check(CLI::Range(1.0, double{max_rate}))
      ->capture_default_str();
  app.add_option("--minutes", options.minutes, "Minutes of taxi departures to generate")
      ->check(CLI::Range(1, 1'000))
      ->capture_default_str();
  app.add_option("--speed", options.speed, "Seconds of generated events per real second")
      ->check(CLI::Range(1.0, 1'000.0))
      ->capture_default_str();
  app.add_option("--workers", options.workers, "Fixed number of workers; default: autoscale")
      ->check(CLI::Range(1, 4));
  app.add_option("--port", options.port, "Web page port; the brokers use the next ten")
      ->check(CLI::Range(1'024, 65'000))
      ->capture_default_str();

  // Hidden options that this program uses to launch the workers.
  std::uint32_t worker = 0;
  app.add_option("--worker", worker)->group("");
  app.add_option("--folder", options.folder)->group("");

  return octet::run_main(app, argc, argv, [&] {
    if (worker != 0) {
      run_worker(options, worker);
    } else {
      run_with_hint(options);
    }
  });
}
