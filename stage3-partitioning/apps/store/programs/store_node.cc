// Runs your StoreNode as a process, with a log on disk and a port for Redis clients.
#include <CLI/CLI.hpp>

#include "runtime/tcp/process.h"
#include "stage3-partitioning/api/solution.h"
#include "stage3-partitioning/apps/store/gateway.h"
#include "stage3-partitioning/apps/store/maps.h"

namespace {

using namespace octet;

struct Settings {
  std::size_t reads = 2;
  std::size_t writes = 2;
  bool sloppy = false;
  int request_timeout = 1;  // seconds
};

/// Caps R and W at the number of members.
store::Config config_of(const Settings& settings, const std::vector<NodeId>& members) {
  return {.initial_map = slots::demo::make_initial_map(members),
          .reads = std::min(settings.reads, members.size()),
          .writes = std::min(settings.writes, members.size()),
          .sloppy = settings.sloppy,
          .request_timeout = std::chrono::seconds(settings.request_timeout)};
}

/// Reads a map as the operator sends it: "map 2 3 1 2 3 ...".
std::optional<Bytes> parse_input(std::string_view line) {
  const auto map = slots::demo::map_of(line);
  if (!map) return std::nullopt;
  return encode(store::Input(store::NewMap{*map}));
}

}  // namespace

int main(int argc, char** argv) {
  Settings settings;
  const auto make = [&](NodeId, const std::vector<NodeId>& members) {
    return store::make_store_node(config_of(settings, members));
  };

  const auto open = [&](asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                        tcp::Runner& runner) {
    // The gateway waits longer than the node, so that the node's own verdict normally arrives
    // first.
    const std::chrono::seconds call_timeout(2 * settings.request_timeout);
    auto gateway = std::make_shared<store::demo::Gateway>(io, listen, runner, call_timeout);
    resp::print_usage(listen);
    return gateway;
  };

  const auto add_options = [&](CLI::App& app) {
    const CLI::Range replicas(std::size_t{1}, std::size_t{slots::demo::max_replicas_in_demo});
    app.add_option("--reads", settings.reads, "How many replicas must respond to a read")
        ->check(replicas);
    app.add_option("--writes", settings.writes, "How many replicas must store a write")
        ->check(replicas);
    app.add_flag("--sloppy", settings.sloppy, "Let other nodes stand in for owners");
    app.add_option("--timeout", settings.request_timeout, "Request timeout in seconds")
        ->check(CLI::Range(1, 600));
  };

  return tcp::run_process(argc, argv, {"octet store", make, parse_input, open, add_options});
}
