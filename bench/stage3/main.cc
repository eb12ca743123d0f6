// Measures stage 3: placements of keys, and what different R and W cost and buy.
#include <CLI/CLI.hpp>

#include "bench/stage3/sections.h"
#include "bench/tables.h"

int main(int argc, char** argv) {
  octet::bench::Options options;
  CLI::App app("Placements of keys, and quorums of copies.", "bench_3");
  app.add_option("--rounds", options.rounds, "How often each case is measured")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str();
  app.add_option("--keys", options.keys, "How many keys are placed")
      ->check(CLI::Range(200'000, 100'000'000))
      ->capture_default_str();
  app.add_option("--trials", options.trials, "How many reads are simulated for each number")
      ->check(CLI::Range(1, 10'000'000))
      ->capture_default_str();
  return octet::bench::run_tables(app, argc, argv, "Partitioning and replication, measured",
                                  {{"placements", [&] { return bench_placements(options); }},
                                   {"quorums", [&] { return bench_store(options); }}});
}
