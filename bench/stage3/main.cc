// Measures stage 3: placements of keys, and what different R and W cost and buy.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <string>
#include <vector>

#include "bench/flushes.h"
#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/program.h"
#include "bench/stage3/sections.h"

namespace octet::bench {
namespace {

/// A student may have written only one of the two. Returns false when either cannot be measured.
bool bench_stage3(const Options& options) {
  refuse_other_file(options.page);
  refuse_memory(options.folder);
  std::vector<std::string> sections;
  bool is_whole = true;
  for (const auto& part : {bench_placements, bench_store}) {
    try {
      sections.push_back(part(options));
      fmt::print("\n");
    } catch (const Interrupted&) {
      throw;
    } catch (const std::exception& error) {
      fmt::print(stderr, "{}\n", error.what());
      is_whole = false;
    }
  }
  if (sections.empty()) return false;
  write_page(options.page, "Partitioning and replication, measured", sections);
  fmt::print("plots: {}\n", std::filesystem::absolute(options.page).string());
  return is_whole;
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  octet::bench::Options options;
  CLI::App app("Placements of keys, and quorums of copies.", "bench_3");
  app.add_option("--rounds", options.rounds, "How often each case is measured")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str();
  app.add_option("--seconds", options.seconds, "About how long each load of the store takes")
      ->check(CLI::Range(0.1, 3600.0))
      ->capture_default_str();
  app.add_option("--keys", options.keys, "How many keys are placed")
      ->check(CLI::Range(200'000, 100'000'000))
      ->capture_default_str();
  app.add_option("--trials", options.trials, "How many reads are simulated for each number")
      ->check(CLI::Range(1, 10'000'000))
      ->capture_default_str();
  app.add_option("--folder", options.folder, "Where the stores keep their data")
      ->capture_default_str();
  app.add_option("--node", options.node, "The program of one node of a solution's store")
      ->required();
  app.add_option("--page", options.page, "The file for the plots")->capture_default_str();
  return octet::bench::run_program(app, argc, argv,
                                   [&] { return octet::bench::bench_stage3(options); });
}
