// Closes the books with your MapReduce (parts 6a and 6b), on the worker processes of stage 6's
// word count. Each line of its output is a JSON object, and the last one is the report:
//
//     {"progress": "4 of 12 map tasks and 0 of 3 reduce tasks are done"}
//     {"totals": {"records": 310, "lost": 0, "sales": 41, "charges": 41}, "sections": {...}}
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <fstream>

#include "runtime/support/run_main.h"
#include "stage6-mapreduce/apps/wordcount/wordcount.h"
#include "stage8-capstone/apps/service/sidecar/host.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/books_job.h"

namespace octet::service::app {
namespace {

constexpr std::uint32_t worker_count = 3;
constexpr std::uint64_t map_task_count = 12;

void print_json(const nlohmann::json& value) {
  fmt::print("{}\n", value.dump());
  std::fflush(stdout);
}

/// Adds up the output of the reduce tasks, both overall and by section.
nlohmann::json read_report(const wordcount::Options& options) {
  std::map<std::string, std::uint64_t> totals;
  nlohmann::json sections = nlohmann::json::object();

  for (std::uint32_t task = 0; task < options.job.reduce_tasks; ++task) {
    std::ifstream lines(std::filesystem::path(options.output) / wordcount::result_name(task));
    for (std::string key, value; std::getline(lines, key, '\t') && std::getline(lines, value);) {
      const nlohmann::json counts = nlohmann::json::parse(value);
      for (const auto& count : counts.items()) {
        totals[count.key()] += count.value().get<std::uint64_t>();
      }
      if (key.starts_with("section ")) sections[key] = counts;
    }
  }
  return {{"totals", totals}, {"sections", sections}};
}

void close_books(wordcount::Options options) {
  options.workers = worker_count;
  options.job.reduce_tasks = worker_count;
  options.job.split_bytes = std::filesystem::file_size(options.job.input) / map_task_count + 1;
  options.on_progress = [](const std::string& text) { print_json({{"progress", text}}); };

  wordcount::run_job(options);
  print_json(read_report(options));
}

}  // namespace
}  // namespace octet::service::app

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::service::app;
  begin_piece();

  wordcount::Options options;
  std::uint32_t worker = 0;
  CLI::App app("Reconcile the service's logs with the payment provider's ledger.");
  wordcount::add_options(app, options, worker);

  return run_main(app, argc, argv, [&] {
    if (worker == 0) {
      close_books(options);
    } else {
      wordcount::run_worker(options.job, worker, books::job());
    }
  });
}
