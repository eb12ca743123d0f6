// Benchmarks stage 8: our load balancer against established ones, and the service as a whole.
#include <CLI/CLI.hpp>

#include "bench/stage8/table.h"
#include "bench/tables.h"
#include "runtime/process/descriptor_limit.h"

namespace octet::bench {
namespace {

/// The tiers benchmark uses different defaults, because it needs a low-concurrency case and has
/// many cases to run.
Stage8 for_tiers(Stage8 options, const CLI::App& app) {
  const auto has = [&](const char* option) { return app.count(option) > 0; };
  if (!has("--clients")) {
    options.clients = has("--quick") ? std::vector{50} : std::vector{5, 50, 500};
  }
  if (!has("--seconds")) options.seconds = has("--quick") ? 0.5 : 3;
  if (!has("--rounds") && has("--quick")) options.rounds = 1;
  return options;
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  using namespace octet::bench;
  octet::raise_descriptor_limit();
  Stage8 options;
  CLI::App app("Benchmark the load balancer and the box office service.", "bench_8");
  app.add_option("--balancer", options.balancer, "Load balancer executable")->required();
  app.add_option("--service", options.service, "Service executable")->required();
  app.add_option("--postgres-service", options.postgres_service, "The service with PostgreSQL")
      ->required();
  app.add_option("--kv-node", options.kv_node, "Server executable of the store")->required();
  app.add_option("--kv-gateway", options.kv_gateway, "Gateway executable of the store")->required();
  app.add_option("--folder", options.folder, "For temporary files")->capture_default_str();
  app.add_option("--rounds", options.rounds, "How often each case is measured");
  app.add_option("--seconds", options.seconds, "Length of each measurement");
  app.add_option("--clients", options.clients, "The numbers of concurrent clients");
  app.add_flag("--quick")->description("Run a short version of the tiers benchmark");
  return run_tables(app, argc, argv, "A service that stays up, measured",
                    {{"balancers", [&] { return compare_balancers(options); }},
                     {"tiers", [&] { return compare_tiers(for_tiers(options, app)); }},
                     {"incidents", [&] { return play_incidents(options); }},
                     {"postgres", [&] { return compare_poolers(options); }},
                     {"analysis", [&] { return analyse_in_parallel(options); }}});
}
