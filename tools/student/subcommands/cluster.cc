#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <csignal>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/cluster/cluster.h"
#include "runtime/cluster/cluster_file.h"
#include "runtime/net/options.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/capabilities.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/terminal.h"
#include "tools/shared/console/typed_lines.h"
#include "tools/shared/files/text_file.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

const std::vector<std::string> examples = {"ping", "primary_backup"};
using cluster::max_nodes;
constexpr std::uint16_t default_kafka_port = 9092;
constexpr auto no_resp =
    "--resp works only for nodes with a port for Redis clients: ./lab cluster 4";

struct Options {
  std::string target;  // an example, or a stage's number
  std::string node;    // which of the stage's node programs to run
  SolutionKind kind = SolutionKind::starter;
  bool on_reference = false;
  std::optional<int> nodes;
  std::optional<int> replicas;  // for stage 7's PBFT bank
  std::optional<int> spares;
  std::vector<std::string> settings;  // NAME=VALUE, passed to every node
  std::string protocol;               // consensus protocol for stage 4
  std::string data;
  std::uint16_t port = 7700;
  std::optional<net::Address> resp;   // for Redis clients, at the gateway or first node
  std::optional<net::Address> kafka;  // for Kafka clients, at the first node
  bool is_open = false;
  std::string file;
  cluster::ClusterFile from_file;
  std::vector<int> here;
  std::string certificates;
  bool netns = false;
};

/// Identifies the node program to run and which companion programs exist for it.
struct Nodes {
  std::string name;                       // "kv" for kv_node.cc
  std::optional<StageFolder> stage = {};  // empty for an example
  bool has_gateway = false;     // kv_gateway.cc, through which other programs use the nodes
  bool has_operator = false;    // store_operator.cc, which handles node-specific commands
  bool has_controller = false;  // kafka_controller.cc, which assigns the leaders
  bool is_standalone = false;   // each node serves Redis clients directly
};

/// Returns the name of the requested node program, or the stage's default.
std::string node_of(const StageFolder& stage, const Options& options) {
  std::vector<std::string> nodes;
  for (const std::string& demo : demos_of(stage)) {
    if (demo.ends_with("_node")) nodes.push_back(demo.substr(0, demo.rfind('_')));
  }
  if (nodes.empty()) throw Failure(fmt::format("stage {} has no nodes to run", stage.number));

  if (options.node.empty() && nodes.size() == 1) return nodes.front();
  for (const char* const usual : {"swim", "pbft"}) {
    if (options.node.empty() && std::ranges::contains(nodes, usual)) return usual;
  }
  if (std::ranges::contains(nodes, options.node)) return options.node;
  throw UsageError(
      fmt::format("choose one of the nodes of stage {}: {}", stage.number, fmt::join(nodes, ", ")));
}

Nodes find_nodes(const Project& project, const Options& options) {
  if (std::ranges::contains(examples, options.target)) {
    if (!options.node.empty())
      throw UsageError(options.target + " is an example with a single node");
    return {options.target};
  }

  const StageFolder stage = resolve_stage(project, options.target).stage;
  const std::string name = node_of(stage, options);
  const std::vector<std::string> demos = demos_of(stage);
  return {.name = name,
          .stage = stage,
          .has_gateway = std::ranges::contains(demos, name + "_gateway"),
          .has_operator = std::ranges::contains(demos, name + "_operator"),
          .has_controller = std::ranges::contains(demos, name + "_controller"),
          .is_standalone = name == "snapshots"};
}

/// Builds the program for `role`, which is "node", "gateway", "operator" or "controller".
std::filesystem::path build_role(const Project& project, const Nodes& nodes, const Options& options,
                                 const std::string& role) {
  const std::string name = nodes.name + "_" + role;
  if (nodes.stage) {
    return build_borrowing_demo(project, *nodes.stage, options.kind, options.on_reference, name);
  }
  build(project, {.target = name, .folder = "runtime/examples/", .owner = "the example"});
  return build_folder(project, "dev") / "runtime/examples" / name;
}

/// Detects whether a program can serve Redis clients by inspecting its --help.
bool supports_resp(const std::filesystem::path& program) {
  return capture({program, "--help"}).output.contains("--serve");
}

/// Returns the cluster size, using a larger default if nodes can leave or be Byzantine.
int size_of(const Nodes& nodes, const Options& options) {
  if (nodes.name == "shards") return max_nodes;
  const bool has_clients = nodes.has_gateway || nodes.has_controller || nodes.is_standalone;
  const int default_size =
      has_clients ? (nodes.has_operator ? 4 : 3) : (nodes.has_operator ? 6 : 2);
  return options.nodes.value_or(default_size);
}

/// Translates --set and --protocol into command-line options for the nodes.
std::vector<std::string> node_options(const Options& options) {
  std::vector<std::string> all;
  for (const std::string& setting : options.settings) {
    if (!setting.contains('=') || setting.starts_with('-')) {
      throw UsageError(fmt::format(
          "--set {}: expected NAME=VALUE, where NAME is an option of the node program", setting));
    }
    all.push_back("--" + setting);
  }
  if (!options.protocol.empty()) all.push_back("--protocol=" + options.protocol);
  return all;
}

void check_usage(const Nodes& nodes, const Options& options) {
  const bool may_serve = nodes.has_gateway || nodes.has_operator || nodes.is_standalone;
  if (options.resp && !may_serve) throw UsageError(no_resp);
  if (options.kafka && !nodes.has_controller) {
    throw UsageError("--kafka works only for nodes with ports for Kafka clients: ./lab cluster 6");
  }
  if (!options.protocol.empty() && nodes.name != "kv") {
    throw UsageError("--protocol works only for the store of stage 4: ./lab cluster 4");
  }
  if (nodes.name == "shards" && options.nodes.value_or(max_nodes) != max_nodes) {
    throw UsageError("the sharded store has three controllers and two groups, so it needs 9 nodes");
  }

  const int spares = options.spares.value_or(0);
  if (spares > 0 && (!nodes.has_operator || nodes.has_gateway)) {
    throw UsageError("--spare works only for nodes that can join later: ./lab cluster 3");
  }
  if (size_of(nodes, options) + spares > max_nodes) {
    throw UsageError(
        fmt::format("a cluster has at most {} nodes, including those of --spare", max_nodes));
  }
}

/// Validates the command line using a single node, so that an error is not repeated by every node.
void check_settings(const cluster::Setup& setup) {
  if (setup.options.empty() && setup.certificates.empty()) return;
  Command command = cluster::command_of(setup, cluster::ids_of(setup).front());
  command.emplace_back("--check");
  const Captured result = capture(command);
  if (result.status != 0) throw UsageError(result.output.substr(0, result.output.find('\n')));
}

bool has_redis_port(const cluster::Setup& setup) {
  return setup.serve || (setup.gateway && setup.gateway->port);
}

/// Fills in the options that follow from the cluster file.
void read_file_into(Options& options) {
  options.from_file = cluster::parse_cluster_file(read_text(options.file), options.file);
  options.nodes = static_cast<int>(options.from_file.addresses.size());
  options.spares = 0;

  for (const int id : options.here) {
    if (!options.from_file.addresses.contains(id))
      throw UsageError(fmt::format("--here: {} has no node {}", options.file, id));
  }
  if (options.certificates.empty() && !is_loopback(options.from_file.addresses.at(1))) {
    options.certificates = cluster::certificates_beside(options.file);
  }
}

/// Configures where the processes run and who can connect to them.
void place(cluster::Setup& setup, const Options& options) {
  setup.addresses = options.from_file.addresses;
  setup.gateway_ids = options.from_file.gateway_ids;
  setup.here = {options.here.begin(), options.here.end()};
  setup.certificates = options.certificates;
  setup.is_open = options.is_open;
  if (const auto serve = options.resp ? options.resp : options.kafka)
    setup.serve_host = serve->host;

  if (!is_split(setup)) return;
  // A cluster that spans machines has no operator program, because the operator needs every node's
  // control port and those accept only local connections.
  setup.operator_program.reset();
  if (setup.controller && !options.is_open && !is_loopback(setup.addresses.at(1))) {
    throw UsageError("Kafka clients must reach every broker, so add --kafka '*:9092' --open");
  }
}

void check_client_port(const Options& options) try {
  const auto serve = options.resp ? options.resp : options.kafka;
  if (serve && (serve->port < 1024 || serve->port > 65000)) {
    throw UsageError("choose a port for clients from 1024 to 65000");
  }
  if (options.is_open && (!serve || is_loopback(*serve))) {
    throw UsageError(
        "--open needs an address to open, such as --resp '*:7400' or --kafka '*:9092'");
  }
  if (options.netns && serve && *serve != net::loopback(serve->port)) {
    throw UsageError("with --netns, clients connect to 127.0.0.1; give only a port");
  }
  if (serve && !options.is_open) check_open_port(*serve, /*is_allowed=*/false);
} catch (const std::invalid_argument& error) {
  throw UsageError(error.what());
}

cluster::Setup setup_of(const Project& project, const Options& options) {
  const Nodes nodes = find_nodes(project, options);
  check_usage(nodes, options);
  check_client_port(options);

  const int size = size_of(nodes, options);
  const std::vector<std::string> settings = node_options(options);
  const auto built = [&](const char* role) { return build_role(project, nodes, options, role); };

  const int stage = nodes.stage ? nodes.stage->number : 0;
  const std::string label =
      options.protocol.empty() || options.protocol == "raft" ? nodes.name : options.protocol;
  std::string folder =
      stage == 0 ? nodes.name : fmt::format("{}-{}-{}", stage, label, name_of(options.kind));
  if (options.on_reference) folder += "-on-reference";  // our records may differ from hers
  // We use a separate data folder for each cluster size. With a cluster file, however, we keep the
  // same folder when a node is added, so that the nodes will reject the change instead of starting
  // over without their data.
  folder = options.file.empty()
               ? fmt::format("{}-{}", folder, size)
               : fmt::format("{}-{}", std::filesystem::path(options.file).stem().string(), folder);

  cluster::Setup setup{.program = built("node"),
                       .data = options.data.empty() ? project.state() / "cluster" / folder
                                                    : std::filesystem::absolute(options.data),
                       .nodes = size,
                       .spares = options.spares.value_or(0),
                       .first_port = options.port,
                       .options = settings};

  const std::uint16_t resp =
      options.resp ? options.resp->port : static_cast<std::uint16_t>(7'000 + 100 * stage);
  if (nodes.has_gateway) {
    setup.gateway = {.program = built("gateway"), .port = {}};
    if (supports_resp(setup.gateway->program)) setup.gateway->port = resp;
  }

  if (nodes.has_operator) {
    setup.operator_program = {.program = built("operator"), .on_terminal = stdout_has_colors()};
    if (supports_resp(setup.program)) setup.serve = resp;
    // If nodes join simply by starting, we provide one spare node by default, since a spare uses no
    // resources until it is started.
    const bool joins_by_starting = !nodes.has_gateway && !setup.serve;
    if (joins_by_starting && size < max_nodes) setup.spares = options.spares.value_or(1);
  }

  if (nodes.is_standalone) setup.serve = resp;
  if (options.resp && !has_redis_port(setup)) throw UsageError(no_resp);
  if (nodes.has_controller) {
    setup.serve = options.kafka ? options.kafka->port : default_kafka_port;
    setup.controller = {.program = built("controller")};
  }

  place(setup, options);
  return setup;
}

/// Abbreviates a line for the terminal, since a view can be megabytes long.
std::string shortened(const std::string& line) {
  constexpr std::size_t max = 4'000;
  if (line.size() <= max) return line;
  return fmt::format("{} ... {} bytes ... {}", line.substr(0, max / 2), line.size() - max,
                     line.substr(line.size() - max / 2));
}

int run_cluster(const Project& project, Options options) {
  if (!options.file.empty()) read_file_into(options);
  if (options.replicas) {
    if (!options.node.empty()) throw UsageError("--pbft N already says which nodes run");
    options.node = "pbft";
    options.nodes = options.replicas;
  }
  cluster::Setup setup = setup_of(project, options);

  // Viewstamped Replication cannot recover after all nodes stop, so we start a new cluster on each
  // run.
  std::optional<TemporaryFolder> new_folder;
  if (options.protocol == "vr" && options.data.empty() && !is_split(setup)) {
    setup.data = new_folder.emplace().path();
  }

  if (options.netns) install_packages(project, {"hosts.txt"});
  const auto network = options.netns ? std::make_unique<hosts::Network>() : nullptr;
  if (network) spread_over_hosts(setup);
  check_settings(setup);

  const auto io = std::make_shared<asio::io_context>(1);
  if (const auto port = cluster::taken_port(setup)) {
    throw Failure(fmt::format(
        "port {} is in use, maybe by another ./lab cluster; choose other ports with {}{}", *port,
        options.file.empty() ? "--port" : "the cluster file",
        setup.controller        ? " and --kafka"
        : has_redis_port(setup) ? " and --resp"
                                : ""));
  }

  asio::signal_set stop(*io, SIGINT, SIGTERM);
  stop.async_wait([&](asio::error_code, int) { io->stop(); });
  const auto print = [](const std::string& line) { print_now(shortened(line)); };
  cluster::Cluster cluster(*io, setup, print, network.get());

  fmt::print("the nodes' records are kept in {}\n{}\n", setup.data.string(),
             cluster::Cluster::help);
  if (network) fmt::print("move N     gives its host a new address\n");
  const auto helper_name = setup.controller ? cluster::Controller::name : cluster::Gateway::name;
  if (setup.controller || setup.gateway) {
    fmt::print("N, A and B are numbers of nodes, or {}\n", helper_name);
  }

  cluster.start();
  execute_typed_lines(io, [&](const std::string& line) { return cluster.execute(line); });
  io->run();
  return cluster.has_failed() ? 1 : 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("WHAT", options.target)->required();
  app.add_option("NODE", options.node);
  add_reference_flag(app, options.kind);
  app.add_flag("--on-reference", options.on_reference);
  app.add_option("--nodes", options.nodes)->check(CLI::Range(2, max_nodes));
  app.add_option("--pbft", options.replicas)->check(CLI::Range(4, max_nodes))->excludes("--nodes");
  app.add_option("--spare", options.spares)->check(CLI::Range(0, max_nodes));
  app.add_option("--set", options.settings)->allow_extra_args(false);
  app.add_option("--protocol", options.protocol)
      ->check(CLI::IsMember({"raft", "multi-paxos", "vr", "zab"}));
  app.add_option("--data", options.data);
  app.add_option("--port", options.port)->check(CLI::Range(1024, 65000));
  net::add_address(app, "--resp", options.resp);
  net::add_address(app, "--kafka", options.kafka);
  net::add_open_flag(app, options.is_open);
  app.add_option("--file", options.file)->excludes("--nodes", "--pbft", "--spare", "--port");
  app.add_option("--here", options.here)->needs("--file");
  app.add_option("--certificates", options.certificates);
  app.add_flag("--netns", options.netns)->excludes("--file", "--certificates", "--open");
}

const Subcommand subcommand("cluster", define, run_cluster);

}  // namespace
}  // namespace octet::lab
