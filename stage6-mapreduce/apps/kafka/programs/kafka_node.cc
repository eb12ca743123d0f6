// Runs a broker that serves Kafka clients using your replicas and consumer groups.
#include <CLI/CLI.hpp>

#include "runtime/tcp/endpoints.h"
#include "runtime/tcp/process.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/apps/kafka/broker.h"
#include "stage6-mapreduce/apps/kafka/port.h"

int main(int argc, char** argv) {
  using namespace octet;
  topics::ReplicaConfig config{.max_lag = std::chrono::seconds(10)};
  kafka::PortOptions port;
  std::vector<std::string> advertised;

  const auto make = [&](NodeId, const std::vector<NodeId>& brokers) {
    port.broker_count = brokers.size();
    return make_node(kafka::Broker([config] { return topics::make_replica(config); }));
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };
  const auto serve = [&](asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                         tcp::Runner& runner) {
    port.advertised = tcp::parse_endpoints(advertised);
    port.min_in_sync = config.min_in_sync;
    return kafka::open_port(io, listen, runner, port);
  };

  const auto add_options = [&](CLI::App& app) {
    app.add_option("--partitions", port.default_partitions, "Number of partitions in a new topic")
        ->check(CLI::Range(1, 100));
    app.add_option("--advertise", advertised, "Where clients find each broker: 2=bob.local:9093");
    app.add_option("--min-in-sync", config.min_in_sync, "How many replicas must have each record")
        ->check(CLI::Range(1, 3));
  };

  tcp::Program program{"octet topics", make, parse, serve, add_options};
  program.inner_message_types = [&] { return topics::make_replica(config)->message_types(); };
  program.inner_record_types = [&](const AnyNode&) {
    return topics::make_replica(config)->layouts(List::record);
  };
  return tcp::run_process(argc, argv, program);
}
